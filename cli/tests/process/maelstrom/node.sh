#!/bin/sh
# The start of each node in these tests.

# Reads a message into $line, $src, $dest, $kind and $id.
receive() {
    read -r line || exit
    src=${line#*'"src":"'} dest=${line#*'"dest":"'} kind=${line#*'"type":"'} id=${line#*'"msg_id":'}
    src=${src%%'"'*} dest=${dest%%'"'*} kind=${kind%%'"'*} id=${id%%[!0-9]*}
}

# Answers the last message. The argument has further fields, each after a comma.
reply() {
    printf '{"src":"%s","dest":"%s","body":{"type":"%s_ok","in_reply_to":%s%s}}\n' "$dest" "$src" "$kind" "$id" "$1"
}

init() {
    receive
    reply
}

# Solves `unique-ids`, and answers `echo` wrongly.
serve() {
    init
    while receive; do
        case $kind in
            generate) reply ",\"id\":\"$src-$id\"" ;;
            echo) reply ',"echo":"something else"' ;;
        esac
    done
}


# A Maelstrom node that solves `unique-ids`. With the argument `exit`, it ends at once.
[ "$1" = exit ] && exit
while read -r line; do
    src=${line#*'"src":"'} dest=${line#*'"dest":"'} kind=${line#*'"type":"'} id=${line#*'"msg_id":'}
    src=${src%%'"'*} dest=${dest%%'"'*} kind=${kind%%'"'*} id=${id%%[!0-9]*}
    printf '{"src":"%s","dest":"%s","body":{"type":"%s_ok","in_reply_to":%s,"id":"%s","echo":""}}\n' "$dest" "$src" "$kind" "$id" "$src-$id"
done

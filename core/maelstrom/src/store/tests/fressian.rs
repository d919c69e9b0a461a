use crate::store::fressian::Reader;
use playground_engine::history::{Value, read_value};

/// Converts an EDN value to Fressian, without packed forms or caches.
pub(super) fn encoded(edn: &str) -> Vec<u8> {
    encode(&read_value(edn).unwrap())
}

fn encode(value: &Value) -> Vec<u8> {
    let (code, rest) = match value {
        Value::Int(number) => (0xf8, number.to_be_bytes().into()),
        Value::Text(text) => (0xe3, [&encode(&Value::Int(text.len() as i64)), text.as_bytes()].concat()),
        Value::Keyword(name) => (0xca, [encode(&Value::Nil), encode(&Value::text(name))].concat()),
        Value::List(values) => (0xed, values.iter().flat_map(encode).chain([0xfd]).collect()),
        Value::Map(pairs) => (0xc0, encode(&Value::list(pairs.iter().cloned().flat_map(<[Value; 2]>::from)))),
        _ => (0xf7, vec![]),
    };
    [vec![code], rest].concat()
}

/// Reads values, and returns them as a JSON array.
fn decoded(bytes: &[u8]) -> Option<String> {
    Reader::new(&[b"\xed", bytes, b"\xfd"].concat()).read().map(|value| value.to_json())
}

#[test]
fn integers_have_many_widths() {
    assert_eq!(
        decoded(b"\x3f\xff\x50\x40\x4f\xfe\x69\0\0\x71\0\0\0").unwrap(),
        "[63,-1,64,-2,65536,-16777216]"
    );
    assert_eq!(
        decoded(b"\x77\0\0\0\0\x7b\0\0\0\0\0\x7f\0\0\0\0\0\0").unwrap(),
        "[4294967296,1099511627776,281474976710656]"
    );
    assert_eq!(decoded(b"\xf8\x80\0\0\0\0\0\0\0").unwrap(), "[-9223372036854775808]");
    assert_eq!(
        decoded(b"\xc6\xd9\x09\x01\0\0\0\0\0\0\0\x01\xc6\xd2\xfc\x18").unwrap(),
        "[18446744073709551617,-1000]"
    );
}

#[test]
fn other_scalars_become_json() {
    assert_eq!(
        decoded(b"\xf5\xf6\xf7\xfb\xfc\xfa\x40\x04\0\0\0\0\0\0").unwrap(),
        "[true,false,null,0.0,1.0,2.5]"
    );
    assert_eq!(decoded(b"\xca\xdba\xdbb").unwrap(), r#"["a/b"]"#);
}

#[test]
fn a_surrogate_pair_may_span_two_chunks() {
    assert_eq!(decoded(b"\xe2\x06a\xc3\xa9\xed\xa0\xbd\xdd\xed\xb8\x80").unwrap(), "[\"aé\u{1f600}\"]");
}

#[test]
fn values_and_structure_types_are_cached() {
    assert_eq!(decoded(b"\xcd\xca\xdba\xcd\xdbb\x80\xcc\x01").unwrap(), r#"["a/b","a/b","b"]"#);
    assert_eq!(decoded(b"\xef\xdbp\x02\x01\x02\xa0\x03\x04\xf0\0\x05\x06").unwrap(), "[[1,2],[3,4],[5,6]]");
    assert_eq!(decoded(b"\xcd\x01\xfe\xcd\x02\x80").unwrap(), "[1,2,2]");
}

#[test]
fn a_map_keeps_its_order() {
    assert_eq!(decoded(b"\xc0\xe8\xdbz\x01\xdba\xec\x01\x02").unwrap(), r#"[{"z":1,"a":[2]}]"#);
}

#[test]
fn damaged_values_are_refused() {
    for bytes in [&b"\x80"[..], b"\xa0", b"\xcd\x80", b"\xe3\xff", b"\xec\x7f\0\0\0\0\0\0", &[0xe5; 100_000]]
    {
        assert_eq!(decoded(bytes), None);
    }
}

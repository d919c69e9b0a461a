//! Carries a text in a link, as a zlib stream in unpadded base64url. The stream's checksum reveals damage.

use base64ct::{Base64UrlUnpadded, Encoding};
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::decompress_to_vec_zlib_with_limit;

pub(crate) fn pack(text: &str) -> String {
    Base64UrlUnpadded::encode_string(&compress_to_vec_zlib(text.as_bytes(), 9))
}

/// Returns the text; `None` if the payload is damaged, or the text is longer than `bytes_max`.
pub(crate) fn unpack(payload: &str, bytes_max: usize) -> Option<String> {
    let stream = Base64UrlUnpadded::decode_vec(payload).ok()?;
    String::from_utf8(decompress_to_vec_zlib_with_limit(&stream, bytes_max).ok()?).ok()
}

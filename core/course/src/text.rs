//! Decodes a text file as editors, shells and spreadsheets save it.

/// The encoding of a text file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Encoding {
    /// UTF-8, with or without a byte order mark.
    Utf8,
    /// Little-endian UTF-16 with a byte order mark, as PowerShell and Notepad write it.
    Utf16Le,
    /// Big-endian UTF-16 with a byte order mark.
    Utf16Be,
}

impl Encoding {
    /// Encodes a text. A byte order mark is written only if the text begins with one.
    pub fn encode(self, text: &str) -> Vec<u8> {
        match self {
            Self::Utf8 => text.into(),
            Self::Utf16Le => text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            Self::Utf16Be => text.encode_utf16().flat_map(u16::to_be_bytes).collect(),
        }
    }
}

/// Decodes a UTF-8 or UTF-16 file, and returns its text and the detected encoding. A byte order mark is kept in the text.
///
/// # Errors
/// The file is neither UTF-8 nor UTF-16. The message, such as `is in UTF-32`, is meant to follow the file's name.
pub fn decode(bytes: Vec<u8>) -> Result<(String, Encoding), String> {
    let (unit, encoding): (fn([u8; 2]) -> u16, _) = match bytes[..] {
        [0xff, 0xfe, 0, 0, ..] | [0, 0, 0xfe, 0xff, ..] => return Err("is in UTF-32".into()),
        [0xff, 0xfe, ..] => (u16::from_le_bytes, Encoding::Utf16Le),
        [0xfe, 0xff, ..] => (u16::from_be_bytes, Encoding::Utf16Be),
        _ => {
            return String::from_utf8(bytes).map(|text| (text, Encoding::Utf8)).map_err(|error| {
                let valid = &error.as_bytes()[..error.utf8_error().valid_up_to()];
                format!("is no text in UTF-8, at line {}", valid.split(|byte| *byte == b'\n').count())
            });
        }
    };
    let (pairs, rest) = bytes.as_chunks::<2>();
    let units: Vec<u16> = pairs.iter().copied().map(unit).collect();
    let text = String::from_utf16(&units).ok().filter(|_| rest.is_empty());
    text.map(|text| (text, encoding)).ok_or_else(|| "is broken UTF-16".into())
}

/// Checks that `bytes` is not in a well-known binary format, such as ZIP or PDF, for which advice on text encodings would not help.
///
/// # Errors
/// The message names the format, and is meant to follow the file's name: `is a PDF document, not plain text`.
pub fn refuse_binary(bytes: &[u8]) -> Result<(), String> {
    let format = match bytes {
        // gzip, Zstandard, xz, bzip2, 7z and RAR.
        [0x1f, 0x8b, ..]
        | [0x28, 0xb5, 0x2f, 0xfd, ..]
        | [0xfd, b'7', b'z', b'X', b'Z', ..]
        | [b'B', b'Z', b'h', _, b'1', b'A', b'Y', ..]
        | [b'7', b'z', 0xbc, 0xaf, ..]
        | [b'R', b'a', b'r', b'!', 0x1a, ..] => "a compressed file",
        [b'P', b'K', 3, 4, ..] => "a ZIP archive or an office document",
        [0xd0, 0xcf, 0x11, 0xe0, ..] => "an office document",
        [b'%', b'P', b'D', b'F', b'-', ..] => "a PDF document",
        [0x89, b'P', b'N', b'G', ..] | [0xff, 0xd8, 0xff, ..] | [b'G', b'I', b'F', b'8', _, b'a', ..] => {
            "a picture"
        }
        [0, b'a', b's', b'm', ..] => "a WebAssembly module",
        [0x7f, b'E', b'L', b'F', ..] | [0xcf, 0xfa, 0xed, 0xfe, ..] | [b'M', b'Z', 0x90, 0, ..] => {
            "an executable"
        }
        _ => return Ok(()),
    };
    Err(format!("is {format}, not plain text"))
}

/// Decodes a program's source from UTF-8, UTF-16 or Windows-1252, the encodings that grading accepts.
///
/// # Errors
/// The file cannot be decoded as text. The message is meant to follow the file's name.
pub fn decode_program(bytes: Vec<u8>) -> Result<String, String> {
    refuse_binary(&bytes)?;
    let is_unmarked_utf16 = matches!(bytes[..], [0, ..] | [_, 0, ..]);
    match decode(bytes.clone()) {
        // `decode_export` removes every U+FEFF, which could change the hash that names the program.
        Ok((text, _)) if !is_unmarked_utf16 => Ok(text),
        _ => decode_export(&bytes).map(|(text, _)| text),
    }
}

/// The characters 0x80 to 0x9F of Windows-1252. All others are those of Unicode. A general decoder would add its tables for
/// every other encoding to the page's download.
const WINDOWS_1252: [char; 32] = [
    '€', '\u{81}', '‚', 'ƒ', '„', '…', '†', '‡', 'ˆ', '‰', 'Š', '‹', 'Œ', '\u{8d}', 'Ž', '\u{8f}', '\u{90}',
    '‘', '’', '“', '”', '•', '–', '—', '˜', '™', 'š', '›', 'œ', '\u{9d}', 'ž', 'Ÿ',
];

fn windows_1252(byte: u8) -> char {
    WINDOWS_1252.get(usize::from(byte.wrapping_sub(0x80))).copied().unwrap_or(char::from(byte))
}

/// Returns the text of a lesson. Unlike [`decode`], it also reads Windows-1252, which Notepad calls ANSI in Western Europe and
/// the Americas.
///
/// # Errors
/// The file is in another encoding. The message continues a sentence that begins with the file's name.
pub fn decode_lesson(bytes: Vec<u8>) -> Result<String, String> {
    refuse_binary(&bytes)?;
    if is_windows_1252(&bytes) {
        return Ok(bytes.into_iter().map(windows_1252).collect());
    }
    decode(bytes).map(|(text, _)| text).map_err(|why| format!("{why}: save it as UTF-8"))
}

/// Returns whether a file is more likely in Windows-1252 than in UTF-8, UTF-16 or the code page of another script.
fn is_windows_1252(bytes: &[u8]) -> bool {
    let has_mark = matches!(bytes, [0xff, 0xfe, ..] | [0xfe, 0xff, ..] | [0xef, 0xbb, 0xbf, ..]);
    // Some pairs, such as `ß“`, are valid UTF-8 by chance.
    let valid =
        bytes.utf8_chunks().flat_map(|chunk| chunk.valid().chars()).filter(|letter| !letter.is_ascii());
    let invalid = bytes.utf8_chunks().flat_map(|chunk| chunk.invalid());
    // In other scripts whole words lie outside ASCII.
    let is_other_script = bytes.split(u8::is_ascii).any(|word| word.len() >= 4);
    !has_mark && !bytes.contains(&0) && !is_other_script && invalid.count() >= valid.count().max(1)
}

/// Returns the text of a spreadsheet's export, without a byte order mark, and whether some of it was read as Windows-1252.
///
/// Unlike [`decode`], it also reads UTF-16 without a byte order mark, and takes whatever is not UTF-8 for Windows-1252, which
/// Excel writes in Western Europe and the Americas.
///
/// # Errors
/// The file is no text. The message continues a sentence that begins with the file's name.
pub fn decode_export(bytes: &[u8]) -> Result<(String, bool), String> {
    let utf16 = |mark: &[u8]| decode([mark, bytes].concat()).map(|(text, _)| (text, false));
    let (text, is_legacy) = match bytes {
        [b'P', b'K', 3, 4, ..] => return Err("is a workbook (.xlsx, .ods) or a ZIP archive".into()),
        [0xd0, 0xcf, 0x11, 0xe0, ..] => return Err("is an Excel workbook (.xls)".into()),
        [b'%', b'P', b'D', b'F', ..] => return Err("is a PDF document".into()),
        [0xff, 0xfe, ..] | [0xfe, 0xff, ..] | [0, 0, 0xfe, 0xff, ..] => utf16(&[])?,
        [1..=0xff, 0, ..] => utf16(&[0xff, 0xfe])?,
        [0, 1..=0xff, ..] => utf16(&[0xfe, 0xff])?,
        _ => utf8_or_windows_1252(bytes),
    };
    // One stray NUL in a cell must not stop the other rows. In compressed data, about one byte in ten is a control character.
    let controls = text.bytes().filter(|byte| byte.is_ascii_control() && !byte.is_ascii_whitespace()).count();
    if controls > text.len() / 25 {
        return Err("is not a text file".into());
    }
    // Files that were joined have a mark at the start of each part.
    Ok((text.replace('\u{feff}', ""), is_legacy))
}

fn utf8_or_windows_1252(bytes: &[u8]) -> (String, bool) {
    let (mut text, mut is_legacy) = (String::with_capacity(bytes.len()), false);
    for chunk in bytes.utf8_chunks() {
        text += chunk.valid();
        for byte in chunk.invalid() {
            text.push(windows_1252(*byte));
            is_legacy = true;
        }
    }
    (text, is_legacy)
}

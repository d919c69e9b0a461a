//! The few calls of WASI that the node needs. Each pointer is to a local value of the size that WASI prescribes.

pub(crate) const INPUT: u32 = 0;
pub(crate) const OUTPUT: u32 = 1;
pub(crate) const ERRORS: u32 = 2;
const ROOT: u32 = 3;
const MONOTONIC_CLOCK: u32 = 1;

#[link(wasm_import_module = "wasi_snapshot_preview1")]
unsafe extern "C" {
    fn args_sizes_get(count: &mut usize, bytes: &mut usize) -> u32;
    fn args_get(pointers: *mut usize, bytes: *mut u8) -> u32;
    fn clock_time_get(clock: u32, precision: u64, time: &mut u64) -> u32;
    fn fd_read(file: u32, buffer: &[usize; 2], buffer_count: usize, bytes: &mut usize) -> u32;
    fn fd_write(file: u32, buffer: &[usize; 2], buffer_count: usize, bytes: &mut usize) -> u32;
    fn poll_oneoff(
        subscriptions: &[[u64; 6]; 2],
        events: &mut [[u64; 4]; 2],
        count: usize,
        event_count: &mut usize,
    ) -> u32;
    fn path_open(
        directory: u32,
        lookup: u32,
        path: *const u8,
        length: usize,
        how: u32,
        rights: u64,
        inherited: u64,
        flags: u32,
        file: &mut u32,
    ) -> u32;
}

/// Returns the command-line arguments as one string, each terminated by a NUL character.
pub(crate) fn arguments() -> String {
    let (mut count, mut size) = (0, 0);
    assert_eq!(unsafe { args_sizes_get(&mut count, &mut size) }, 0);
    let (mut pointers, mut bytes) = (vec![0; count], vec![0; size]);
    assert_eq!(unsafe { args_get(pointers.as_mut_ptr(), bytes.as_mut_ptr()) }, 0);
    String::from_utf8_lossy(&bytes).into()
}

pub(crate) fn now_ns() -> u64 {
    let mut time = 0;
    assert_eq!(unsafe { clock_time_get(MONOTONIC_CLOCK, 0, &mut time) }, 0);
    time
}

/// Waits for standard input until the monotonic clock reaches `until_ns`. Returns whether there is input.
pub(crate) fn wait_for_input(until_ns: u64) -> bool {
    let (clock, input, is_absolute) = (0, 1, 1);
    let subscriptions = [
        [clock, clock, MONOTONIC_CLOCK.into(), until_ns, 0, is_absolute],
        [input, input, INPUT.into(), 0, 0, 0],
    ];
    let mut events = [[0; 4]; 2];
    assert_eq!(unsafe { poll_oneoff(&subscriptions, &mut events, 2, &mut 0) }, 0);
    events[0][0] == input
}

pub(crate) fn open_for_appending(path: &str) -> u32 {
    let (create, read_and_write, append, mut file) = (1, 1 << 1 | 1 << 6, 1, 0);
    assert_eq!(
        unsafe {
            path_open(ROOT, 0, path.as_ptr(), path.len(), create, read_and_write, 0, append, &mut file)
        },
        0
    );
    file
}

pub(crate) fn read(file: u32) -> String {
    let (mut bytes, mut count) = ([0_u8; 1_024], 0);
    assert_eq!(unsafe { fd_read(file, &[bytes.as_mut_ptr() as usize, bytes.len()], 1, &mut count) }, 0);
    String::from_utf8_lossy(&bytes[..count]).into()
}

pub(crate) fn write(file: u32, text: &str) {
    let mut count = 0;
    assert_eq!(unsafe { fd_write(file, &[text.as_ptr() as usize, text.len()], 1, &mut count) }, 0);
    assert_eq!(count, text.len());
}

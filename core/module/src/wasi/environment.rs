//! Arguments, environment variables and random bytes.

use super::call::{Answer, Call};
use super::process::Process;

const VARIABLES: [&str; 2] = ["HOME=/", "PWD=/"];

impl Process {
    pub(super) fn args_sizes_get(&mut self, call: &mut Call<'_>) -> Answer {
        write_sizes(call, &self.arguments)
    }

    pub(super) fn args_get(&mut self, call: &mut Call<'_>) -> Answer {
        write_strings(call, &self.arguments)
    }

    pub(super) fn environ_sizes_get(&mut self, call: &mut Call<'_>) -> Answer {
        write_sizes(call, &VARIABLES.map(String::from))
    }

    pub(super) fn environ_get(&mut self, call: &mut Call<'_>) -> Answer {
        write_strings(call, &VARIABLES.map(String::from))
    }

    pub(super) fn random_get(&mut self, call: &mut Call<'_>) -> Answer {
        let [address, length] = call.arguments();
        call.check_range(address, length)?;
        call.write(address, &Vec::from_iter((0..length).map(|_| self.random.below(256) as u8)))
    }
}

fn write_sizes(call: &mut Call<'_>, strings: &[String]) -> Answer {
    let [count, bytes] = call.arguments();
    call.write_size(count, strings.len())?;
    call.write_size(bytes, strings.iter().map(|own| own.len() + 1).sum())
}

fn write_strings(call: &mut Call<'_>, strings: &[String]) -> Answer {
    let [pointers, mut address] = call.arguments();
    for (index, string) in strings.iter().enumerate() {
        call.write_size(pointers + 4 * index, address)?;
        call.write(address, format!("{string}\0").as_bytes())?;
        address += string.len() + 1;
    }
    Ok(())
}

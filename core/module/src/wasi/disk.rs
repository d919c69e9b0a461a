//! A node's file system, in memory. A path is absolute and has no final slash, so the root's path is empty.

use super::call::{Answer, EXIST, INVAL, ISDIR, NOENT, NOSPC, NOTDIR, NOTEMPTY};
use std::collections::BTreeMap;

/// Maximum total size of a node's files, in bytes.
const BYTES_MAX: u64 = 16 << 20;
/// Maximum number of files and directories on a node's disk.
const ENTRIES_MAX: usize = 4_096;

pub(crate) struct Disk {
    entries: BTreeMap<String, Entry>,
    /// The files, keyed by inode. A deleted file stays in this map for as long as it is open.
    files: BTreeMap<u64, File>,
    last_inode: u64,
    bytes: u64,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Entry {
    pub(super) inode: u64,
    pub(super) is_directory: bool,
}

struct File {
    content: Vec<u8>,
    /// The number of directory entries and open descriptors that refer to this file.
    references: usize,
}

impl Default for Disk {
    fn default() -> Self {
        let entries =
            [("", 1), ("/tmp", 2)].map(|(path, inode)| (path.into(), Entry { inode, is_directory: true }));
        Self { entries: entries.into(), files: BTreeMap::new(), last_inode: 2, bytes: 0 }
    }
}

impl Disk {
    pub(super) fn find(&self, path: &str) -> Answer<Entry> {
        self.entries.get(path).copied().ok_or(NOENT)
    }

    /// Returns all files and directories below `directory`, recursively, with their paths relative to it.
    pub(super) fn under(&self, directory: &str) -> impl Iterator<Item = (&str, Entry)> + use<'_> {
        let prefix = format!("{directory}/");
        self.entries
            .range(prefix.clone()..)
            .map_while(move |(path, entry)| Some((path.strip_prefix(&prefix)?, *entry)))
    }

    pub(super) fn create(&mut self, path: &str, is_directory: bool) -> Answer<Entry> {
        if self.find(path).is_ok() {
            return Err(EXIST);
        }
        self.check_parent(path)?;
        if self.entries.len() == ENTRIES_MAX {
            return Err(NOSPC);
        }
        self.last_inode += 1;
        let entry = Entry { inode: self.last_inode, is_directory };
        if !is_directory {
            self.files.insert(entry.inode, File { content: vec![], references: 1 });
        }
        self.entries.insert(path.into(), entry);
        Ok(entry)
    }

    pub(super) fn remove(&mut self, path: &str, is_directory: bool) -> Answer {
        let entry = self.find(path)?;
        match (entry.is_directory, is_directory) {
            (true, false) => return Err(ISDIR),
            (false, true) => return Err(NOTDIR),
            (true, true) if path.is_empty() || self.under(path).next().is_some() => return Err(NOTEMPTY),
            (true, true) => {}
            (false, false) => self.release(entry.inode),
        }
        self.entries.remove(path);
        Ok(())
    }

    pub(super) fn rename(&mut self, from: &str, to: &str) -> Answer {
        let entry = self.find(from)?;
        if from == to {
            return Ok(());
        }
        if to.starts_with(&format!("{from}/")) {
            return Err(INVAL);
        }
        self.check_parent(to)?;
        if self.find(to).is_ok() {
            self.remove(to, entry.is_directory)?;
        }
        let inner = Vec::from_iter(self.under(from).map(|(rest, entry)| (format!("/{rest}"), entry)));
        for (rest, entry) in inner.into_iter().chain([(String::new(), entry)]) {
            self.entries.remove(&format!("{from}{rest}"));
            self.entries.insert(format!("{to}{rest}"), entry);
        }
        Ok(())
    }

    /// Returns the content of the file `inode`, or an empty slice for a directory.
    pub(super) fn content(&self, inode: u64) -> &[u8] {
        self.files.get(&inode).map_or(&[], |file| &file.content)
    }

    pub(super) fn resize(&mut self, inode: u64, size: u64) -> Answer {
        let total = (self.bytes - self.content(inode).len() as u64).saturating_add(size);
        if total > BYTES_MAX {
            return Err(NOSPC);
        }
        self.bytes = total;
        let content = &mut self.file(inode).content;
        content.resize(size as usize, 0);
        content.shrink_to(2 * size as usize);
        Ok(())
    }

    pub(super) fn write(&mut self, inode: u64, offset: u64, bytes: &[u8]) -> Answer {
        self.resize(inode, offset.saturating_add(bytes.len() as u64).max(self.content(inode).len() as u64))?;
        self.file(inode).content[offset as usize..][..bytes.len()].copy_from_slice(bytes);
        Ok(())
    }

    /// Increments the reference count of the file `inode`, keeping its content alive until a matching [`Self::release`].
    pub(super) fn retain(&mut self, inode: u64) {
        self.file(inode).references += 1;
    }

    pub(super) fn release(&mut self, inode: u64) {
        let file = self.file(inode);
        file.references -= 1;
        if file.references == 0 {
            self.bytes -= self.content(inode).len() as u64;
            self.files.remove(&inode);
        }
    }

    fn file(&mut self, inode: u64) -> &mut File {
        self.files.get_mut(&inode).expect("a file stays while anything refers to it")
    }

    fn check_parent(&self, path: &str) -> Answer {
        let (parent, _) = path.rsplit_once('/').ok_or(INVAL)?;
        if self.find(parent)?.is_directory { Ok(()) } else { Err(NOTDIR) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_replaced_file_keeps_its_content_and_its_space_while_it_is_open() {
        let mut disk = Disk::default();
        let [old, new] = ["/state", "/tmp/next"].map(|path| disk.create(path, false).unwrap().inode);
        disk.write(old, BYTES_MAX - 1, b"x").unwrap();
        disk.retain(old);
        disk.rename("/tmp/next", "/state").unwrap();
        assert_eq!((disk.find("/state").unwrap().inode, disk.find("/tmp/next")), (new, Err(NOENT)));
        assert_eq!(disk.content(old).last(), Some(&b'x'));
        assert_eq!(disk.write(new, 1, b"y"), Err(NOSPC));
        disk.release(old);
        disk.write(new, 1, b"y").unwrap();
        assert_eq!(disk.content(new), b"\0y");
        assert_eq!(disk.write(new, u64::MAX, b"y"), Err(NOSPC));
    }

    #[test]
    fn a_directory_moves_with_its_content() {
        let mut disk = Disk::default();
        for path in ["/tmp/log", "/tmp.txt"] {
            disk.create(path, false).unwrap();
        }
        assert_eq!(disk.remove("/tmp", true), Err(NOTEMPTY));
        assert_eq!(disk.rename("/tmp", "/tmp/inner"), Err(INVAL));
        assert_eq!(disk.rename("/tmp", "/tmp.txt"), Err(NOTDIR));
        assert_eq!(disk.create("/data/log", false), Err(NOENT));
        disk.rename("/tmp", "/data").unwrap();
        assert_eq!(Vec::from_iter(disk.under("").map(|(path, _)| path)), ["data", "data/log", "tmp.txt"]);
    }
}

//! Reads, writes and compresses the files of a whole folder.

use std::collections::BTreeMap;
use std::fs;
use std::io::{self, Write};
use std::path::Path;
use std::process::{Output, Stdio};

use flate2::Compression;
use flate2::write::GzEncoder;

use crate::process::{self, TaskResult};

/// The contents of files by their path in a folder, with `/` on every system.
pub(crate) type Files = BTreeMap<String, Vec<u8>>;

pub(crate) fn read(folder: &Path) -> Result<Files, String> {
    let mut files = Files::new();
    collect(folder, "", &mut files).map_err(|error| format!("cannot read {}: {error}", folder.display()))?;
    Ok(files)
}

fn collect(folder: &Path, prefix: &str, files: &mut Files) -> io::Result<()> {
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let name = format!("{prefix}{}", entry.file_name().to_string_lossy());
        if entry.file_type()?.is_dir() {
            collect(&entry.path(), &format!("{name}/"), files)?;
        } else {
            files.insert(name, fs::read(entry.path())?);
        }
    }
    Ok(())
}

/// Makes a folder that has these files and no others.
pub(crate) fn write(folder: &Path, files: &Files) -> TaskResult {
    let write = || {
        if folder.exists() {
            fs::remove_dir_all(folder)?;
        }
        fs::create_dir_all(folder)?;
        for (name, content) in files {
            let path = folder.join(name);
            fs::create_dir_all(path.parent().unwrap_or(folder))?;
            fs::write(path, content)?;
        }
        Ok(())
    };
    write().map_err(|error: io::Error| format!("cannot write {}: {error}", folder.display()))
}

/// Like [`write()`], but leaves unchanged files in place, so that the folder can be served meanwhile. It does not
/// create subfolders in an existing folder.
pub(crate) fn update(folder: &Path, files: &Files) -> TaskResult {
    let Ok(old) = read(folder) else {
        return write(folder, files);
    };
    let update = || {
        for (name, content) in files.iter().filter(|&(name, content)| old.get(name) != Some(content)) {
            fs::write(folder.join(name), content)?;
        }
        let mut stale = old.keys().filter(|name| !files.contains_key(*name));
        stale.try_for_each(|name| fs::remove_file(folder.join(name)))
    };
    update().map_err(|error| format!("cannot write {}: {error}", folder.display()))
}

/// Copies a file into a folder.
pub(crate) fn copy(file: &Path, folder: &Path) -> TaskResult {
    fs::copy(file, folder.join(file.file_name().unwrap_or_default()))
        .map_err(|error| format!("cannot copy {}: {error}", file.display()))?;
    Ok(())
}

/// A file name without the hash of its content: `web.js` for `web-0123456789abcdef.js`.
pub(crate) fn without_hash(name: &str) -> String {
    const HASH_DIGITS_MIN: usize = 8;
    let Some((stem, rest)) = name.rsplit_once('-') else {
        return name.to_owned();
    };
    let ending = rest.trim_start_matches(|letter: char| letter.is_ascii_hexdigit());
    let hex_digits = rest.len() - ending.len();
    if hex_digits >= HASH_DIGITS_MIN {
        format!("{stem}{ending}")
    } else {
        name.to_owned()
    }
}

/// Compresses at the highest quality. Uses Node, because the `brotli` crate takes half a minute to compile.
pub(crate) fn brotli(content: &[u8]) -> Result<Vec<u8>, String> {
    const SCRIPT: &str = "process.stdout.write(zlib.brotliCompressSync(fs.readFileSync(0)))";
    let compress = || {
        let mut node = process::program("node");
        let mut node = node
            .args(["--eval", SCRIPT])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()?;
        node.stdin.take().expect("the input is piped").write_all(content)?;
        let Output { status, stdout, .. } = node.wait_with_output()?;
        if !status.success() {
            return Err(io::Error::other(status.to_string()));
        }
        Ok(stdout)
    };
    compress().map_err(|error| format!("`node` could not compress a file: {error}"))
}

pub(crate) fn gzip(content: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
    let output = encoder.write_all(content).and_then(|()| encoder.finish());
    output.expect("writing to memory cannot fail")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_written_folder_has_these_files_and_no_others() {
        let folder = process::root().join("target/test-files");
        let files = |names: &[&str]| names.iter().map(|name| ((*name).to_owned(), b"x".to_vec())).collect();
        let (first, second): (Files, Files) = (files(&["a", "b/c/d"]), files(&["b/c/e"]));
        for files in [first, second] {
            write(&folder, &files).expect("a writable folder");
            assert_eq!(read(&folder), Ok(files));
        }
        fs::remove_dir_all(folder).expect("the folder exists");
    }

    #[test]
    fn an_update_adds_changes_and_removes_files() {
        let folder = process::root().join("target/test-update");
        for version in [
            [("a", "1"), ("b", "1"), ("c", "1")],
            [("a", "1"), ("b", "2"), ("d", "1")],
        ] {
            let files = Files::from(version.map(|(name, content)| (name.to_owned(), content.into())));
            update(&folder, &files).expect("a writable folder");
            assert_eq!(read(&folder), Ok(files));
        }
        fs::remove_dir_all(folder).expect("the folder exists");
    }

    #[test]
    fn only_a_hash_is_removed_from_a_name() {
        assert_eq!(without_hash("web-0123456789abcdef_bg.wasm"), "web_bg.wasm");
        assert_eq!(without_hash("canvas-worker-0123456789ab.js"), "canvas-worker.js");
        assert_eq!(without_hash("learn-deaf.en.svg"), "learn-deaf.en.svg");
    }

    #[test]
    fn compression_shrinks_repetitive_data_but_not_short_data() {
        for compress in [|content: &[u8]| brotli(content).expect("Node is installed"), gzip] {
            assert!(compress(&[b'a'; 10_000]).len() < 100);
            assert!(compress(b"raft").len() >= 4);
        }
    }
}

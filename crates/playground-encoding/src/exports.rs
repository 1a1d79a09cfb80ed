//! The functions of `encoding.wasm`, which `web/element/opening/encoding.js` calls. They take and return only numbers,
//! so the program needs no generated bindings.

// An exported name counts as unsafe, because it could clash with another one.
#![allow(unsafe_code)]

use std::cell::RefCell;

thread_local! {
    /// The file, and afterwards the name of its encoding.
    static BUFFER: RefCell<Vec<u8>> = const { RefCell::new(Vec::new()) };
}

/// Resizes the buffer, and returns its address.
#[unsafe(no_mangle)]
extern "C" fn buffer(len: usize) -> *mut u8 {
    BUFFER.with_borrow_mut(|buffer| {
        buffer.resize(len, 0);
        buffer.as_mut_ptr()
    })
}

/// Replaces the file with the name of its encoding, and returns the name's length.
#[unsafe(no_mangle)]
extern "C" fn guess(expects_chinese: bool) -> usize {
    BUFFER.with_borrow_mut(|buffer| {
        *buffer = crate::guess(buffer, expects_chinese).name().into();
        buffer.len()
    })
}

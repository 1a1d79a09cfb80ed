//! The macros that define the tables, and the hashing of numbers, strings and lists.
//!
//! The trace hash identifies a history, and links contain it, so it must survive refactoring. Instead of deriving
//! `Hash`, each type therefore has a *table* that fixes the numbers of its variants and the order of its fields:
//!
//! ```text
//! variants!(Shape {
//!     1 = Point,
//!     2 = Circle { radius, color unless Color::Black; area },
//! });
//! ```
//!
//! This hashes a circle as 2 and its radius. `unless` is for a field that was added later: it is hashed only if it
//! differs from that value, so older histories keep their hashes. Fields after the semicolon are never hashed.

use std::sync::Arc;

use raft_core::session::{ClientId, Serial};
use raft_core::{Index, Instant, NodeId, ReadId, Round, Seq, Term};

use super::TraceHash;
use crate::{EventId, MessageId};

/// A value that contributes to the trace hash.
pub(super) trait Hashed {
    fn add_to(&self, hash: &mut TraceHash);
}

/// Implements [`Hashed`] for an enum: first the number of the variant, then its fields as in [`fields`].
macro_rules! variants {
    ($type:ident $(<$argument:ty>)? {$(
        $number:tt = $variant:ident
            $(($inner:ident))?
            $({ $($field:ident $(unless $default:expr)?),* $(; $($omitted:ident),*)? })?,
    )*}) => {
        impl $crate::history_hash::table::Hashed for $type $(<$argument>)? {
            fn add_to(&self, hash: &mut $crate::history_hash::TraceHash) {
                match self {$(
                    $type::$variant $(($inner))? $({ $($field,)* $($($omitted: _,)*)? })? => {
                        hash.word($number);
                        $($crate::history_hash::table::field!(hash, $inner);)?
                        $($($crate::history_hash::table::field!(hash, $field $(, $default)?);)*)?
                    }
                )*}
            }
        }

        /// Fails to compile if two variants have the same number.
        const _: () = {
            #[repr(u64)]
            #[expect(dead_code, reason = "only the compiler reads it")]
            enum Numbers {
                $($variant = $number,)*
            }
        };
    };
}

/// Implements [`Hashed`] for a struct by hashing its fields in the given order. Fields after a semicolon are left out,
/// because they follow from the rest of the history.
macro_rules! fields {
    ($type:ident { $($field:ident $(unless $default:expr)?),* $(; $($omitted:ident),*)? }) => {
        impl $crate::history_hash::table::Hashed for $type {
            fn add_to(&self, hash: &mut $crate::history_hash::TraceHash) {
                let $type { $($field,)* $($($omitted: _,)*)? } = self;
                $($crate::history_hash::table::field!(hash, $field $(, $default)?);)*
            }
        }
    };
}

/// Hashes one field. If a default is given, a field with that value is skipped.
macro_rules! field {
    ($hash:ident, $field:ident) => {
        $crate::history_hash::table::Hashed::add_to($field, $hash)
    };
    // The field's name is hashed too, so that two such fields cannot be confused.
    ($hash:ident, $field:ident, $default:expr) => {
        if *$field != $default {
            $crate::history_hash::table::Hashed::add_to(stringify!($field), $hash);
            $crate::history_hash::table::Hashed::add_to($field, $hash);
        }
    };
}

pub(super) use {field, fields, variants};

/// Implements [`Hashed`] for newtypes around a `u64`.
macro_rules! numbers {
    ($($type:ident)*) => {
        $(impl Hashed for $type {
            fn add_to(&self, hash: &mut TraceHash) {
                hash.word(self.0);
            }
        })*
    };
}

numbers!(ClientId EventId Index Instant MessageId NodeId ReadId Round Seq Serial Term);

impl Hashed for u64 {
    fn add_to(&self, hash: &mut TraceHash) {
        hash.word(*self);
    }
}

impl Hashed for i64 {
    fn add_to(&self, hash: &mut TraceHash) {
        hash.word(self.cast_unsigned());
    }
}

impl Hashed for usize {
    fn add_to(&self, hash: &mut TraceHash) {
        hash.word(*self as u64);
    }
}

impl Hashed for bool {
    fn add_to(&self, hash: &mut TraceHash) {
        hash.word(u64::from(*self));
    }
}

impl Hashed for str {
    fn add_to(&self, hash: &mut TraceHash) {
        hash.bytes(self.as_bytes());
    }
}

impl<T: Hashed + ?Sized> Hashed for Arc<T> {
    fn add_to(&self, hash: &mut TraceHash) {
        T::add_to(self, hash);
    }
}

impl<T: Hashed> Hashed for [T] {
    fn add_to(&self, hash: &mut TraceHash) {
        hash.word(self.len() as u64);
        self.iter().for_each(|item| item.add_to(hash));
    }
}

impl<T: Hashed> Hashed for Vec<T> {
    fn add_to(&self, hash: &mut TraceHash) {
        self.as_slice().add_to(hash);
    }
}

/// `None` is hashed as zero, since servers are numbered from 1.
impl Hashed for Option<NodeId> {
    fn add_to(&self, hash: &mut TraceHash) {
        hash.word(self.map_or(0, |id| id.0));
    }
}

/// `None` is hashed as zero, since events are numbered from 1.
impl Hashed for Option<EventId> {
    fn add_to(&self, hash: &mut TraceHash) {
        hash.word(self.map_or(0, |id| id.0));
    }
}

impl Hashed for Option<u64> {
    fn add_to(&self, hash: &mut TraceHash) {
        self.is_some().add_to(hash);
        self.unwrap_or_default().add_to(hash);
    }
}

impl Hashed for Option<Arc<str>> {
    fn add_to(&self, hash: &mut TraceHash) {
        self.is_some().add_to(hash);
        self.as_deref().unwrap_or_default().add_to(hash);
    }
}

//! The macros that turn the tables in [`tags`](super::tags) into encoders and decoders. They expect `Codec`,
//! `CodeProblem`, `Reader` and `Writer` to be in scope.
//!
//! A *tag* is the permanent number of a variant or a field in an encoded recording. In both macros, `$what` names the
//! item in the error for an unknown tag.

/// Implements `Codec` for an enum, given a tag for each variant. List the variants with named fields first, then
/// those with a single unnamed field. Tags below 2^`$min_bits` have the shortest encoding.
macro_rules! by_tag {
    ($type:ident, $what:literal, min_bits = $min_bits:literal,
     { $($tag:literal = $variant:ident { $($field:ident),* },)* }
     { $($tuple_tag:literal = $tuple:ident,)* }) => {
        impl Codec for $type {
            fn put(&self, w: &mut Writer) {
                match self {
                    $($type::$variant { $($field),* } => {
                        w.bits.number($tag, $min_bits);
                        $($field.put(w);)*
                    })*
                    $($type::$tuple(inner) => {
                        w.bits.number($tuple_tag, $min_bits);
                        inner.put(w);
                    })*
                }
            }

            fn take(r: &mut Reader<'_>) -> Self {
                match r.bits.number($min_bits) {
                    $($tag => $type::$variant { $($field: Codec::take(r)),* },)*
                    $($tuple_tag => $type::$tuple(Codec::take(r)),)*
                    tag => {
                        r.bits.fail(CodeProblem::Unknown { what: $what, tag });
                        // Return a placeholder. A failed reader yields only zeros and tag zero always exists, so this
                        // recurses only once.
                        Self::take(r)
                    }
                }
            }
        }
    };
}

/// Implements `Codec` for a struct, given a tag for each field. Only the fields that differ from their usual value
/// are written, in ascending tag order. Each tag is written as the difference from the previous one, and a zero ends
/// the list. For example, fields 2 and 5 are written as 2, the first value, 3, the second value, and 0.
macro_rules! by_field {
    ($type:ident, $what:literal, usual = $usual:expr, { $($tag:literal = $field:ident,)* }) => {
        impl Codec for $type {
            fn put(&self, w: &mut Writer) {
                let usual = $usual;
                let mut last_tag = 0;
                let $type { $($field),* } = self;
                $(if *$field != usual.$field {
                    w.bits.number($tag - last_tag, 0);
                    $field.put(w);
                    last_tag = $tag;
                })*
                // Avoids a warning that the last field's assignment is never read.
                let _ = last_tag;
                w.bits.number(0, 0);
            }

            fn take(r: &mut Reader<'_>) -> Self {
                let mut value = $usual;
                let mut last_tag = 0u64;
                loop {
                    let gap = r.bits.number(0);
                    last_tag = last_tag.saturating_add(gap);
                    match last_tag {
                        _ if gap == 0 => return value,
                        $($tag => value.$field = Codec::take(r),)*
                        tag => r.bits.fail(CodeProblem::Unknown { what: $what, tag }),
                    }
                }
            }
        }
    };
}

pub(super) use {by_field, by_tag};

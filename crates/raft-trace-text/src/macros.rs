//! How `playground_text::texts!` turns a declaration into a function in this catalog.

macro_rules! text_function {
    ($(#[$about:meta])* $name:ident() = $number:expr, $en:literal) => {
        $(#[$about])*
        #[must_use]
        pub fn $name() -> &'static str {
            $crate::table::template($number)
        }
    };
    ($(#[$about:meta])* $name:ident($( $arg:ident $( : $type:ty )? ),+) = $number:expr, $en:literal) => {
        $(#[$about])*
        #[must_use]
        pub fn $name($( $arg: $crate::macros::text_function!(@type $( $type )?) ),+) -> String {
            $crate::table::format($number, &[$( $crate::macros::text_function!(@arg $arg $( $type )?) ),+])
        }
    };
    (@type) => { impl std::fmt::Display };
    (@type $type:ty) => { $type };
    (@arg $arg:ident) => { playground_text::Arg::from($arg.to_string().as_str()) };
    (@arg $arg:ident $type:ty) => { playground_text::Arg::from($arg) };
}
pub(crate) use text_function;

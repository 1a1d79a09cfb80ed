//! The macros that declare texts. `raft-trace-text` uses them too, so `crate` is the catalog that calls them.
//!
//! A catalog lists its topics with `topics!`, and each topic's file declares its texts with `texts!`:
//!
//! ```text
//! texts! {
//!     story;
//!     elected(server) = "{server:name} leads", "{server:name} 当选";
//! }
//! ```
//!
//! In this crate, that generates `story::elected(server: u64) -> Text` and an entry in the topic's `TEMPLATES`. A
//! text's number is its topic's start plus its position in the topic. A macro cannot count, so each macro declares an
//! enum and uses the discriminants as positions.

#![allow(
    clippy::crate_in_macro_def,
    reason = "each catalog has its own topics and its own `text_function!`"
)]

/// Declares the topics. Each is a module in its own file.
#[macro_export]
macro_rules! topics {
    ($( $(#[$about:meta])* $topic:ident, )*) => {
        $( $(#[$about])* pub mod $topic; )*

        #[allow(non_camel_case_types, reason = "a topic is called like its module")]
        #[derive(Clone, Copy)]
        pub(crate) enum Topic { $( $topic, )* }

        /// The number of texts in each topic.
        const COUNTS: &[u16] = &[ $( $topic::COUNT, )* ];

        impl Topic {
            /// The number of the first text of a topic. Texts are numbered across all topics.
            pub(crate) const fn start(self) -> u16 {
                let mut start = 0;
                let mut topic = 0;
                while topic < self as usize {
                    start += COUNTS[topic];
                    topic += 1;
                }
                start
            }
        }

        /// All templates by topic, in the order of their numbers.
        #[allow(dead_code, reason = "the page loads the templates from a file")]
        pub(crate) const TEMPLATES: &[(&str, &[$crate::template::Template])] =
            &[ $( (stringify!($topic), $topic::TEMPLATES), )* ];
    };
}

/// Declares the texts of a topic: name, arguments, and the templates in English and Chinese. The catalog's
/// `macros::text_function!` turns each into a function.
#[macro_export]
macro_rules! texts {
    (
        $topic:ident;
        $(
            $(#[$about:meta])*
            $name:ident $( ( $( $arg:ident $( : $type:ty )? ),+ $(,)? ) )? = $en:literal $( , $zh:literal )?;
        )*
    ) => {
        #[allow(non_camel_case_types, dead_code, reason = "a variant is named after its text, and a topic can be empty")]
        enum TextIndex { $( $name, )* }

        // Fails to compile unless `topics!` lists this topic.
        const _: crate::Topic = crate::Topic::$topic;

        pub(crate) const COUNT: u16 = {
            const INDEXES: &[u16] = &[ $( TextIndex::$name as u16, )* ];
            INDEXES.len() as u16
        };

        $(
            crate::macros::text_function! {
                $(#[$about])*
                $name( $( $( $arg $( : $type )? ),+ )? ) =
                    const { crate::Topic::$topic.start() + TextIndex::$name as u16 }, $en
            }
        )*

        // Fails to compile if a template does not match its arguments.
        const _: () = $crate::template::check(stringify!($topic), TEMPLATES);

        #[allow(dead_code, reason = "the page loads the templates from a file")]
        pub(crate) const TEMPLATES: &[$crate::template::Template] = &[ $(
            $crate::template::Template {
                name: stringify!($name),
                args: &[ $( $( stringify!($arg) ),+ )? ],
                texts: [$en, $crate::texts!(@chinese $topic $name $( $zh )?)],
            },
        )* ];
    };
    (@chinese $topic:ident $name:ident $zh:literal) => { $zh };
    (@chinese $topic:ident $name:ident) => {
        compile_error!(concat!("the text ", stringify!($topic), "::", stringify!($name), " lacks Chinese"))
    };
}

/// Declares the function that creates one of the page's texts. An argument without a type is a `u64`.
macro_rules! text_function {
    ($(#[$about:meta])* $name:ident($( $arg:ident $( : $type:ty )? ),*) = $number:expr, $en:literal) => {
        $(#[$about])*
        #[doc = concat!("\n\n“", $en, "”")]
        #[must_use]
        pub fn $name($( $arg: $crate::macros::text_function!(@type $( $type )?) ),*) -> $crate::Text {
            $crate::Text::new($number, [ $( $crate::Arg::from($arg) ),* ])
        }
    };
    (@type) => { u64 };
    (@type $type:ty) => { $type };
}
pub(crate) use text_function;

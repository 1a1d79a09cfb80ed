//! The macros that declare texts.

/// Declares the topics. Each is a module in its own file.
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
                let (mut start, mut topic) = (0, 0);
                while topic < self as usize {
                    start += COUNTS[topic];
                    topic += 1;
                }
                start
            }
        }

        /// All templates by topic, in the order of their numbers.
        #[cfg(not(target_family = "wasm"))]
        pub(crate) const TEMPLATES: &[(&str, &[$crate::template::Template])] =
            &[ $( (stringify!($topic), $topic::TEMPLATES), )* ];
    };
}
pub(crate) use topics;

/// Declares the texts of a topic: name, arguments, and the templates in English and Chinese. An argument without a type
/// is a `u64`.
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

        const _: $crate::Topic = $crate::Topic::$topic;

        pub(crate) const COUNT: u16 = {
            const INDEXES: &[u16] = &[ $( TextIndex::$name as u16, )* ];
            INDEXES.len() as u16
        };

        $(
            $(#[$about])*
            #[doc = concat!("\n\n“", $en, "”")]
            #[must_use]
            pub fn $name( $( $( $arg: $crate::macros::texts!(@type $( $type )?) ),+ )? ) -> $crate::Text {
                const NUMBER: u16 = $crate::Topic::$topic.start() + TextIndex::$name as u16;
                $crate::macros::texts!(@new NUMBER $( $( $arg )+ )?)
            }
        )*

        const _: () = $crate::template::check(stringify!($topic), TEMPLATES);

        #[allow(dead_code, reason = "the page loads the templates from a file")]
        pub(crate) const TEMPLATES: &[$crate::template::Template] = &[ $(
            $crate::template::Template {
                name: stringify!($name),
                args: &[ $( $( stringify!($arg) ),+ )? ],
                texts: [$en, $crate::macros::texts!(@chinese $topic $name $( $zh )?)],
            },
        )* ];
    };
    (@new $number:ident $a:ident) => { $crate::Text::with_one($number, $a) };
    (@new $number:ident $a:ident $b:ident) => { $crate::Text::with_two($number, $a, $b) };
    (@new $number:ident $a:ident $b:ident $c:ident) => { $crate::Text::with_three($number, $a, $b, $c) };
    (@new $number:ident $( $arg:ident )*) => { $crate::Text::new($number, [ $( $crate::Arg::from($arg) ),* ]) };
    (@chinese $topic:ident $name:ident $zh:literal) => { $zh };
    (@chinese $topic:ident $name:ident) => {
        compile_error!(concat!("the text ", stringify!($topic), "::", stringify!($name), " lacks Chinese"))
    };
    (@type) => { u64 };
    (@type $type:ty) => { $type };
}
pub(crate) use texts;

//! A JSON object that keeps its fields in order, because people read traces.

use serde_core::{Serialize, Serializer};
use serde_json::value::{RawValue, to_raw_value};

#[derive(Default)]
pub(super) struct Object {
    fields: Vec<(&'static str, Box<RawValue>)>,
}

impl Object {
    pub(super) fn of(name: &'static str, value: impl Serialize) -> Object {
        Object::default().with(name, value)
    }

    pub(super) fn with(mut self, name: &'static str, value: impl Serialize) -> Object {
        self.add(name, value);
        self
    }

    pub(super) fn add(&mut self, name: &'static str, value: impl Serialize) {
        let value = to_raw_value(&value).expect("all keys are strings");
        self.fields.push((name, value));
    }

    pub(super) fn append(&mut self, other: Object) {
        self.fields.extend(other.fields);
    }

    pub(super) fn is_empty(&self) -> bool {
        self.fields.is_empty()
    }
}

impl Serialize for Object {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.fields.iter().map(|(name, value)| (name, value)))
    }
}

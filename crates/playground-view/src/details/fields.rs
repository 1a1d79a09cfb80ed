//! Collects the fields for one section of a server's details. A field is a name with one or more values.

use playground_model::details::{Field, FieldName, FieldSection};
use playground_text::{Text, server as words, story};
use raft_core::NodeId;

#[derive(Default)]
pub(super) struct FieldList(Vec<Field>);

impl FieldList {
    /// Adds a field with its name from the paper.
    pub(super) fn paper(&mut self, name: &'static str, value: Text) {
        let name = FieldName::Paper(name);
        self.0.push(Field {
            name,
            values: vec![value],
        });
    }

    pub(super) fn value(&mut self, name: Text, value: Text) {
        self.values(name, [value]);
    }

    pub(super) fn values(&mut self, name: Text, values: impl Into<Vec<Text>>) {
        let name = FieldName::Words(name);
        self.0.push(Field {
            name,
            values: values.into(),
        });
    }

    pub(super) fn number(&mut self, name: Text, number: u64) {
        self.value(name, words::number(number));
    }

    /// Adds a number unless it is 0.
    pub(super) fn count(&mut self, name: Text, count: usize) {
        if count > 0 {
            self.number(name, count as u64);
        }
    }

    /// Turns the fields into a section with a heading; `None` if there are no fields.
    pub(super) fn headed(self, name: Text, is_open: bool) -> Option<FieldSection> {
        (!self.0.is_empty()).then_some(FieldSection {
            name,
            is_open,
            fields: self.0,
        })
    }
}

/// Lists the servers' names, or says that there are none.
pub(super) fn servers(servers: impl IntoIterator<Item = NodeId>) -> Text {
    let names: Vec<Text> = servers.into_iter().map(|server| story::server(server.0)).collect();
    if names.is_empty() {
        words::none()
    } else {
        words::servers(names)
    }
}

//! How an author wants a cluster to look. Both a scenario and the element's attributes can say so.

use playground_text::Names;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::table::Omissions;
use super::{Layers, PartSet};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Presentation {
    #[serde(serialize_with = "write_names", deserialize_with = "read_names")]
    pub names: Names,
    pub show: Option<PartSet>,
    pub layers: Option<Layers>,
    /// Only a scenario can leave parts of the table out.
    pub omissions: Omissions,
}

impl Presentation {
    /// Takes from `other` whatever this presentation leaves open.
    #[must_use]
    pub fn or(self, other: Presentation) -> Presentation {
        Presentation {
            names: self.names.or(other.names),
            show: self.show.or(other.show),
            layers: self.layers.or(other.layers),
            omissions: if self.omissions == Omissions::default() {
                other.omissions
            } else {
                self.omissions
            },
        }
    }
}

fn write_names<S: Serializer>(names: &Names, serializer: S) -> Result<S::Ok, S::Error> {
    (names.given(), names.given_to_clients()).serialize(serializer)
}

fn read_names<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Names, D::Error> {
    let (servers, clients) = <(Vec<String>, Vec<String>)>::deserialize(deserializer)?;
    Ok(Names::new(&servers).with_clients(&clients))
}

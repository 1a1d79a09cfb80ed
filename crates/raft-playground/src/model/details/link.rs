//! The details of a link.

use crate::model::LinkView;
use crate::model::network::Setting;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinkDetails {
    pub link: LinkView,
    pub settings: Vec<Setting>,
}

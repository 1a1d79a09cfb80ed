//! The details of a link.

use crate::LinkView;
use crate::network::Setting;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinkDetails {
    pub link: LinkView,
    pub settings: Vec<Setting>,
}

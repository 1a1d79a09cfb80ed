//! Remembers the name and the ID with which this browser's user hands in homework. An embed does not.

use playground_session::lesson::HandIn;
use playground_session::model::example::OpenExample;

use super::App;
use crate::page::classroom::Classroom;
use crate::ui::storage::StorageItem;

const SIGNATURE: StorageItem = StorageItem::local("raft-playground-student");

impl App {
    /// Changes the open task's hand-in, which makes it the user's own.
    pub(super) fn edit_hand_in(
        &self,
        classroom: &mut Classroom,
        open: Option<&OpenExample>,
        edit: impl FnOnce(&mut HandIn),
    ) {
        classroom.is_hand_in_foreign = false;
        let Some(hand_in) = classroom.hand_in_for(open) else {
            return;
        };
        edit(hand_in);
        // If the write fails, an older name must not replace the new one.
        if self.appearance.is_full_page && SIGNATURE.write(&hand_in.signature()).is_none() {
            SIGNATURE.remove();
        }
    }

    /// Fills in the remembered name and ID. They replace those that came with a link, which may be a classmate's.
    pub(super) fn recall_signature(&self, hand_in: &mut HandIn) {
        if let Some(signature) = self.remembered_signature() {
            hand_in.sign(&signature);
        }
    }

    pub(super) fn is_signed_by_user(&self, hand_in: &HandIn) -> bool {
        self.remembered_signature() == Some(hand_in.signature())
    }

    fn remembered_signature(&self) -> Option<String> {
        if self.appearance.is_full_page {
            SIGNATURE.read()
        } else {
            None
        }
    }
}

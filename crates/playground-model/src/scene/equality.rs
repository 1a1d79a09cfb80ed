//! Compares scenes quickly. Consecutive scenes share most of their parts, so comparing pointers often settles it.

use std::rc::Rc;

use super::Scene;

impl PartialEq for Scene {
    fn eq(&self, other: &Scene) -> bool {
        /// The builder reuses these parts while they are equal, so comparing pointers is enough.
        fn is_same_rc<T>(one: &Option<Rc<T>>, other: &Option<Rc<T>>) -> bool {
            one.as_ref().map(Rc::as_ptr) == other.as_ref().map(Rc::as_ptr)
        }
        // Every field is listed, so that a new one cannot be left out of the comparison.
        let Scene {
            servers,
            activity,
            links,
            zones,
            situation,
            settings,
            cluster,
            messages,
            requests,
            clients,
            logs,
            story,
            story_before,
            properties,
            seen,
            lanes,
            marks,
            next_write,
            next_read,
            leader,
            leaders,
            selection,
            can_go_back,
            marked,
            menu,
            details,
            undo,
            redo,
            is_at_link_end,
            first_steps,
            told,
            random_faults,
            example,
            practice,
            trace,
            playing,
            subtitle,
            lines,
            staging,
            slowdown_milli,
            is_paced,
            is_away,
            span_us,
            future_us,
            branches,
            branch_list,
            sequence,
        } = self;
        *cluster == other.cluster
            && *story_before == other.story_before
            && *next_write == other.next_write
            && *next_read == other.next_read
            && *leader == other.leader
            && *selection == other.selection
            && *can_go_back == other.can_go_back
            && *marked == other.marked
            && is_same_rc(menu, &other.menu)
            && *details == other.details
            && *undo == other.undo
            && *redo == other.redo
            && *is_at_link_end == other.is_at_link_end
            && *first_steps == other.first_steps
            && *told == other.told
            && *random_faults == other.random_faults
            && *example == other.example
            && *practice == other.practice
            && *trace == other.trace
            && *subtitle == other.subtitle
            && *lines == other.lines
            && *staging == other.staging
            && *playing == other.playing
            && *slowdown_milli == other.slowdown_milli
            && *is_paced == other.is_paced
            && *is_away == other.is_away
            && *span_us == other.span_us
            && *future_us == other.future_us
            && *branches == other.branches
            && is_same_rc(branch_list, &other.branch_list)
            && is_same_rc(sequence, &other.sequence)
            && are_equal(servers, &other.servers)
            && are_equal(links, &other.links)
            && are_equal(zones, &other.zones)
            && *activity == other.activity
            && *situation == other.situation
            && are_equal(settings, &other.settings)
            && are_equal(messages, &other.messages)
            && are_equal(requests, &other.requests)
            && are_equal(clients, &other.clients)
            && are_equal(logs, &other.logs)
            && are_equal(story, &other.story)
            && are_equal(properties, &other.properties)
            && are_equal(seen, &other.seen)
            && are_equal(lanes, &other.lanes)
            && are_equal(marks, &other.marks)
            && are_equal(leaders, &other.leaders)
    }
}

impl Scene {
    /// Whether two scenes differ only in what is animated: messages in flight, timers and the activity.
    pub fn differs_in_motion_only(&self, other: &Scene) -> bool {
        let mut servers = self.servers.iter().zip(other.servers.iter());
        if self.servers.len() != other.servers.len()
            || !servers.all(|(server, other)| server.differs_in_motion_only(other))
        {
            return false;
        }
        // A comparison changes the highlights and the log table, which are in the document.
        let [shown, others_shown] = [self, other].map(|scene| {
            let comparison = scene.staging.comparison;
            comparison.map(|(shown, phase)| (shown, std::mem::discriminant(&phase)))
        });
        if shown != others_shown {
            return false;
        }
        let with_others_motion = Scene {
            servers: other.servers.clone(),
            activity: other.activity.clone(),
            staging: other.staging.clone(),
            messages: other.messages.clone(),
            requests: other.requests.clone(),
            ..self.clone()
        };
        *other == with_others_motion
    }
}

/// Compares pointers first: most parts are shared with the last scene, and `==` would still compare every element.
pub fn are_equal<T: PartialEq>(some: &Rc<[T]>, others: &Rc<[T]>) -> bool {
    Rc::ptr_eq(some, others) || some == others
}

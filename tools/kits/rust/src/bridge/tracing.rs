//! A subscriber of `tracing` that writes events to Whitewater's trace. It ignores spans, because
//! the trace already names the server.

use std::fmt::{Debug, Write};

use tracing_core::span::{Attributes, Id, Record};
use tracing_core::{Dispatch, Event, Field, LevelFilter, Metadata, Subscriber, dispatcher};

struct Lines;

pub fn install() {
    // This fails only if the adapter has a subscriber of its own, which then stays.
    let _ = dispatcher::set_global_default(Dispatch::new(Lines));
}

impl Subscriber for Lines {
    fn max_level_hint(&self) -> Option<LevelFilter> {
        super::level::level().or(Some(LevelFilter::INFO))
    }

    fn enabled(&self, metadata: &Metadata<'_>) -> bool {
        metadata.is_event()
    }

    fn event(&self, event: &Event<'_>) {
        let mut line = format!("{} {}:", event.metadata().level(), event.metadata().target());
        event.record(&mut |field: &Field, value: &dyn Debug| {
            // A value that can't be formatted only shortens the line.
            let _ = match field.name() {
                "message" => write!(line, " {value:?}"),
                name => write!(line, " {name}={value:?}"),
            };
        });
        crate::actions::log(line);
    }

    fn new_span(&self, _: &Attributes<'_>) -> Id {
        Id::from_u64(1)
    }

    fn record(&self, _: &Id, _: &Record<'_>) {}
    fn record_follows_from(&self, _: &Id, _: &Id) {}
    fn enter(&self, _: &Id) {}
    fn exit(&self, _: &Id) {}
}

//! A logger that writes to the trace.

use log::{Log, Metadata, Record};

use crate::actions;

struct Logger;

pub fn install() {
    // This fails only if the adapter has a logger of its own, which then stays.
    let _ = log::set_logger(&Logger);
}

impl Log for Logger {
    fn enabled(&self, _: &Metadata<'_>) -> bool {
        true
    }

    fn log(&self, record: &Record<'_>) {
        actions::log(format_args!("{} {}: {}", record.level(), record.target(), record.args()));
    }

    fn flush(&self) {}
}

//! Sends the library's lines of `slog` to the trace.

use std::fmt::{Arguments, Write};

use slog::{Drain, KV, Key, Level, Logger, Never, OwnedKVList, Record, Serializer};

pub fn logger() -> Logger {
    Logger::root(Trace, slog::o!())
}

struct Trace;

impl Drain for Trace {
    type Ok = ();
    type Err = Never;

    /// Writes a line to the trace. Leaves out the logger's own values, which only name the server.
    fn log(&self, record: &Record, _: &OwnedKVList) -> Result<(), Never> {
        if record.level().is_at_least(Level::Info) && whitewater::is_recorded() {
            let mut line = Line(record.msg().to_string());
            record.kv().serialize(record, &mut line).expect("a string takes any text");
            whitewater::log(line.0);
        }
        Ok(())
    }
}

struct Line(String);

impl Serializer for Line {
    fn emit_arguments(&mut self, key: Key, value: &Arguments) -> slog::Result {
        Ok(write!(self.0, ", {key}: {value}")?)
    }
}

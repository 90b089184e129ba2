//! Chooses the most detailed level of log lines that reach the trace.

/// Returns `None` for the default, which applies unless `RUST_LOG` is the name of a level.
pub fn level<Filter: std::str::FromStr>() -> Option<Filter> {
    if crate::actions::is_recorded() {
        std::env::var("RUST_LOG").ok()?.parse().ok()
    } else {
        "off".parse().ok()
    }
}

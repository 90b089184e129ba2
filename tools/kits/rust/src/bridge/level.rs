//! Chooses the most detailed level of log lines that reach the trace.

/// Returns the level that `RUST_LOG` names, or `None` if it names none. Returns "off" if the run
/// writes no trace.
pub fn level<Filter: std::str::FromStr>() -> Option<Filter> {
    if crate::actions::is_recorded() {
        std::env::var("RUST_LOG").ok()?.parse().ok()
    } else {
        "off".parse().ok()
    }
}

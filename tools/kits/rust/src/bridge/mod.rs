//! Sends the lines of `log` and `tracing` to the trace, if the crate has the feature of that name.
//!
//! Both are off during a search, so they cost nearly nothing there.

#[cfg(any(feature = "log", feature = "tracing"))]
mod level;
#[cfg(feature = "log")]
mod log;
#[cfg(feature = "tracing")]
mod tracing;

pub(crate) fn install() {
    #[cfg(feature = "log")]
    log::install();
    #[cfg(feature = "tracing")]
    tracing::install();
}

/// Switches logging on if the current run writes a trace, and else off.
pub(crate) fn set_levels() {
    #[cfg(feature = "log")]
    ::log::set_max_level(level::level().unwrap_or(::log::LevelFilter::Info));
    #[cfg(feature = "tracing")]
    tracing_core::callsite::rebuild_interest_cache();
}

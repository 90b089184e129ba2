//! A library for the tests of the builder. It counts the entries of a log.

pub struct Tally<T>(pub T);

impl<T: Into<u64>> Tally<T> {
    #[inline(always)]
    pub fn next(self) -> u64 {
        self.0.into() + 1
    }

    pub fn never_instantiated(self) -> Option<u64> {
        self.0.into().checked_sub(1).map(|before| before / 2)
    }
}

pub fn first_term() -> u64 {
    // A comment is no statement.
    1
}

pub mod unused {
    pub async fn never_called() {
        std::future::pending::<()>().await;
    }
}

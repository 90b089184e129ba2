//! Builds an adapter and runs Whitewater on it, from `cargo test`.

use std::env;
use std::error::Error;
use std::fs::{self, File};
use std::ops::RangeInclusive;
use std::path::{Path, PathBuf};
use std::process::{self, Command, Stdio};
use std::sync::atomic::{AtomicU32, Ordering::Relaxed};

type Result<T> = std::result::Result<T, Box<dyn Error>>;

/// Searches for bugs with the adapter that this package's library exports. Call it from a test.
///
/// It is short for `Search::new().run()`: see [`Search`].
#[track_caller]
pub fn search() {
    Search::new().run();
}

/// A search for bugs, which a test runs.
///
/// If the package's folder or one above it has a `whitewater.toml`, the search is `whitewater test`
/// with this adapter. So it has the file's scenarios, seeds, and known failures. Otherwise, the
/// swarm draws one scenario per seed, by default for the seeds 1 to 100. The methods of this type
/// override these choices.
///
/// The program is `whitewater` on the `PATH`, unless the variable `WHITEWATER` names another.
///
/// ```no_run
/// whitewater::Search::new().scenarios(["@election"]).seeds(1..=500).args(["--set=nodes=5"]).run();
/// ```
#[derive(Clone, Debug, Default)]
#[must_use = "a search does nothing until you call `run`"]
pub struct Search {
    seeds: Option<RangeInclusive<u64>>,
    scenarios: Vec<String>,
    example: Option<String>,
    features: Vec<String>,
    args: Vec<String>,
}

impl Search {
    /// Returns a search with the default settings, as [`search`] runs it.
    pub fn new() -> Self {
        Self::default()
    }

    /// Sets the range of seeds to search.
    pub fn seeds(self, seeds: RangeInclusive<u64>) -> Self {
        Self { seeds: Some(seeds), ..self }
    }

    /// Runs only these scenarios: files, folders, or names such as `@all`.
    pub fn scenarios(mut self, scenarios: impl IntoIterator<Item: Into<String>>) -> Self {
        self.scenarios.extend(scenarios.into_iter().map(Into::into));
        self
    }

    /// Takes the adapter from this example of the package, so the kit can be a dev-dependency. Its
    /// `[[example]]` in `Cargo.toml` needs `crate-type = ["cdylib"]`.
    pub fn example(self, name: impl Into<String>) -> Self {
        Self { example: Some(name.into()), ..self }
    }

    /// Builds the adapter with these features. Those of `cargo test --features` don't reach it.
    pub fn features(mut self, features: impl IntoIterator<Item: Into<String>>) -> Self {
        self.features.extend(features.into_iter().map(Into::into));
        self
    }

    /// Passes more arguments to the program, such as `--profile=nightly`. With one that only
    /// `whitewater explore` has, the search ignores `whitewater.toml`, and prints that.
    pub fn args(mut self, args: impl IntoIterator<Item: Into<String>>) -> Self {
        self.args.extend(args.into_iter().map(Into::into));
        self
    }

    /// Builds the adapter with optimization, in `target/whitewater`, and searches.
    ///
    /// # Panics
    ///
    /// Panics with the report of each shrunk failure. Then the adapter and the results stay on
    /// disk, for the commands in that report. Also panics if it can't build or search.
    #[track_caller]
    pub fn run(self) {
        if let Err(failure) = self.try_run() {
            panic!("{failure}");
        }
    }

    /// Builds the adapter, and searches with a copy of it in a folder of its own, because tests run
    /// in parallel. Removes that folder only if the search passes.
    fn try_run(&self) -> Result<()> {
        static COUNT: AtomicU32 = AtomicU32::new(0);
        // Checks first that the program can start, because the build can take minutes.
        let name = program().get_program().to_owned();
        program()
            .arg("--version")
            .output()
            .map_err(|error| format!("can't start {name:?}: {error}\n{INSTALL}"))?;
        let test = env::current_exe()?; // such as target/debug/build/mine/5f0c/out/mine-5f0c
        let target = test.ancestors().nth(6).ok_or(NEEDS_CARGO)?.join("whitewater");
        let folder = target.join(format!("{}-{}", process::id(), COUNT.fetch_add(1, Relaxed)));
        let (adapter, results) = (folder.join("adapter.so"), folder.join("results"));
        _ = fs::remove_dir_all(&folder); // an earlier process may have had our ID
        fs::create_dir_all(&folder)?;
        {
            // Cargo writes the same file for a test with other features, maybe in another process.
            let locked = File::open(&target)?;
            locked.lock()?;
            fs::copy(self.build(&target)?, &adapter)?;
        }
        let seeds = self.seeds.as_ref();
        let output = program()
            .args(["kit", "search", "--raft"])
            .arg(adapter)
            .arg(format!("--out={}", results.display()))
            .args(seeds.map(|seeds| format!("--seeds={}..{}", seeds.start(), seeds.end())))
            .args(&self.args)
            .arg("--")
            .args(&self.scenarios)
            .output()?;
        let printed = text(&output.stderr) + &text(&output.stdout);
        if !output.status.success() {
            return Err(format!("{printed}whitewater ended with {}", output.status).into());
        }
        print!("{printed}"); // the summary names each check that was skipped
        Ok(fs::remove_dir_all(folder)?)
    }

    /// Returns the shared object that cargo has built.
    fn build(&self, target: &Path) -> Result<PathBuf> {
        let variable = |name| env::var_os(name).ok_or(NEEDS_CARGO);
        let profile =
            include_str!("../profile.env").lines().filter_map(|line| line.split_once('='));
        let output = Command::new(variable("CARGO")?)
            .current_dir(variable("CARGO_MANIFEST_DIR")?)
            .envs(profile.filter(|(name, _)| env::var_os(name).is_none()))
            .env("CARGO_TARGET_DIR", target)
            .args(["rustc", "--release", "--crate-type=cdylib", "--package"])
            .arg(variable("CARGO_PKG_NAME")?)
            .arg(self.example.as_ref().map_or("--lib".into(), |name| format!("--example={name}")))
            .args(["--features", &self.features.join(",")])
            .arg("--message-format=json-render-diagnostics")
            .stderr(Stdio::inherit()) // the first build can take minutes
            .output()?;
        // Procedural macros are shared objects, too, but cargo builds the adapter last.
        match text(&output.stdout).rsplit('"').find(|string| string.ends_with(".so")) {
            Some(file) if output.status.success() => Ok(file.into()),
            _ => Err("cargo can't build the adapter; its errors are above".into()),
        }
    }
}

const NEEDS_CARGO: &str = "a search builds its adapter, so run it with `cargo test`";
const INSTALL: &str = "This crate doesn't include the program. Install Whitewater's package, or \
    run tools/demo in a clone of its repository, which builds build/release/tools/whitewater. Put \
    the program on the PATH, or set WHITEWATER to its path.";

fn program() -> Command {
    let chosen = env::var_os("WHITEWATER").filter(|path| !path.is_empty());
    Command::new(chosen.unwrap_or("whitewater".into()))
}

fn text(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into()
}

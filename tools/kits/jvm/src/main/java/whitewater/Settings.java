package whitewater;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The parts of a library's description that the kit needs to run its servers. The methods of {@link
 * Raft} with the same names set and explain them.
 */
final class Settings {
  final Map<String, String> options = new LinkedHashMap<>();
  Function<List<Member>, Entry> initialEntry;
  Predicate<Throwable> handles = thrown -> false;
  boolean readsSystemClock;
  Duration fixedElectionTimeout;
  int timeScale = 1;

  /** Returns how long a microsecond of a scenario lasts for the library. */
  long nanosPerMicrosecond(long electionTimeoutMillis) {
    return fixedElectionTimeout == null
        ? timeScale * 1000L
        : (fixedElectionTimeout.toNanos() - 1) / (electionTimeoutMillis * 1000) + 1;
  }
}

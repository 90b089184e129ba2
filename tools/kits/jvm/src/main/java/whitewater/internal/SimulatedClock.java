package whitewater.internal;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;

/**
 * The clock of a server. Whitewater counts <i>readings</i>, which are microseconds of the scenario.
 * The library sees nanoseconds since 1970, which may pass faster.
 */
public final class SimulatedClock implements InstantSource {
  private static final long LAST_READING = (1L << 61) - 1;

  private final long origin;
  private final long nanosPerMicrosecond;
  private long reading;

  /** Creates the clock of a server at this reading. */
  public SimulatedClock(int server, long nanosPerMicrosecond, long reading) {
    // Servers start at the same moment, and a library may seed its election timeouts with the time.
    origin = Hooks.EPOCH_NANOS + TimeUnit.MILLISECONDS.toNanos(server);
    this.nanosPerMicrosecond = nanosPerMicrosecond;
    this.reading = reading;
  }

  /** Moves the clock to the time of an event. */
  public void set(long reading) {
    this.reading = reading;
  }

  /** Returns the present time in Whitewater's unit, the microseconds of the scenario. */
  public long reading() {
    return reading;
  }

  /** Returns the present time as the library sees it, in nanoseconds since 1970. */
  public long nanos() {
    return origin + reading * nanosPerMicrosecond;
  }

  @Override
  public Instant instant() {
    return Instant.ofEpochSecond(0, nanos());
  }

  /** Returns how long some microseconds of the scenario last for the library. */
  public Duration duration(long micros) {
    return Duration.ofNanos(micros * nanosPerMicrosecond);
  }

  /**
   * Returns Whitewater's first time, in microseconds, at which the library's clock has reached this
   * instant. Never returns 0.
   */
  public long readingAt(Instant instant) {
    Duration since1970 = Duration.ofSeconds(instant.getEpochSecond(), instant.getNano());
    return readingAt(TimeUnit.NANOSECONDS.convert(since1970));
  }

  long readingAt(long nanos) {
    return nanos <= origin
        ? 1
        : Math.min((nanos - origin - 1) / nanosPerMicrosecond + 1, LAST_READING);
  }
}

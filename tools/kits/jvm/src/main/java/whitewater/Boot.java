package whitewater;

import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import whitewater.internal.Frame;
import whitewater.internal.SimulatedClock;

/** The contents of the frame that starts a server. */
record Boot(Start start, long seed, SimulatedClock clock, DiskState disk, long applyDelayMicros) {
  /** Reads the fields in their order on the wire, and scales durations to the library's clock. */
  static Boot read(Frame frame, Settings settings) {
    final int id = (int) frame.number();
    final long incarnation = frame.number();
    final long seed = frame.number();
    final long now = frame.number();
    final List<Member> members = frame.list(Member::read);
    final boolean preVote = frame.number() != 0;
    final boolean checkQuorum = frame.number() != 0;
    final long timeoutMillis = frame.number();
    final var clock = new SimulatedClock(id, settings.nanosPerMicrosecond(timeoutMillis), now);
    final Duration timeoutMin = clock.duration(timeoutMillis * 1000);
    final Duration timeoutMax = clock.duration(frame.number() * 1000);
    final Duration heartbeat = clock.duration(frame.number() * 1000);
    final var disk = new DiskState(frame);
    final long keep = frame.number();
    final boolean leaseReads = frame.number() != 0;
    final long driftBound = frame.number();
    final long batch = frame.number();
    final long inflight = frame.number();
    final long chunk = frame.number();
    for (long left = frame.number(); left > 0; left--) {
      disk.keys.put(frame.text(), frame.bytes());
    }
    var values = frame.list(Frame::text).iterator();
    var options = new LinkedHashMap<>(settings.options);
    options.replaceAll((name, choices) -> values.next());
    boolean isRecorded = frame.number() != 0;
    frame.skipNumbers(3); // the settings for interrupting threads, which this kit lacks
    final long applyDelay = frame.number();
    frame.skipNumbers(4); // the fields for a guest with its own files, which are empty here
    long snapshotEvery = frame.number();
    var start =
        new Start(
            id,
            incarnation,
            members,
            preVote,
            checkQuorum,
            timeoutMin,
            timeoutMax,
            heartbeat,
            snapshotEvery,
            keep,
            leaseReads,
            driftBound,
            batch,
            inflight,
            chunk,
            Collections.unmodifiableMap(options),
            isRecorded);
    return new Boot(start, seed, clock, disk, applyDelay);
  }
}

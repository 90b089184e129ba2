package kraft;

import whitewater.Raft;
import whitewater.Start;

/** The options of the adapter. {@link Version} adds those that depend on Kafka's version. */
final class Options {
  private Options() {}

  static Raft addedTo(Raft raft) {
    return raft
        // Whether the cluster begins with kraft.version 1, or with controller.quorum.voters. A
        // static one is upgraded before its first change of voters.
        .option("voters", "dynamic", "static")
        // With "moving", a second listener gets another port at each start, so voters are updated.
        .option("listeners", "fixed", "moving")
        // Whether the application's thread takes a commit at once, or only when the client sleeps.
        .option("applying", "at-once", "after-poll")
        // Whether a response that can't be encoded becomes an error, as in Kafka, or a finding.
        .option("encoding-errors", "answered", "reported")
        // This is controller.quorum.append.linger.ms.
        .option("linger-ms", "25", "0");
  }

  static boolean hasStaticVoters(Start start) {
    return start.option("voters").equals("static");
  }
}

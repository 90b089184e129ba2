package microraft;

import static microraft.Decoder.MODELS;

import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import io.microraft.model.log.LogEntry;
import whitewater.Entry;

/** Translates between the library's entries and those of Whitewater. */
final class Entries {
  private Entries() {}

  static Entry stored(LogEntry entry) {
    if (entry.getOperation() instanceof byte[] command) {
      return Entry.command(entry.getTerm(), command);
    }
    if (entry.getOperation() instanceof UpdateRaftGroupMembersOp change) {
      return Entry.configuration(entry.getTerm(), new Encoder().change(change).finish());
    }
    return Entry.noop(entry.getTerm());
  }

  static LogEntry loaded(long index, Entry entry) {
    Object operation =
        switch (entry.kind()) {
          case NOOP -> Machine.Marker.NEW_TERM;
          case CONFIGURATION -> new Decoder(entry.data()).change();
          default -> entry.command();
        };
    return MODELS
        .createLogEntryBuilder()
        .setIndex(index)
        .setTerm((int) entry.term())
        .setOperation(operation)
        .build();
  }
}

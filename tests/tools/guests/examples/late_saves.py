"""Runs the Python example with each save moved behind the messages of its event."""
import pipe

save, pass_event, postponed = pipe.save, pipe.pass_event, []


def pass_event_then_save(server, frame):
    pass_event(server, frame)
    while postponed:
        save(*postponed.pop(0))


pipe.save = lambda *arguments: postponed.append(arguments)
pipe.pass_event = pass_event_then_save
__import__("raft")

package io.troupe.demo.recording;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;

/** One thing that happened. Times are nanoseconds since the run began. */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "event")
public sealed interface RecordedEvent {
  long atNanos();

  /**
   * A message was sent.
   *
   * @param message its number in the recording
   */
  record Sent(long atNanos, long message, String from, String to, MessageText text)
      implements RecordedEvent {}

  /** A message arrived. */
  record Delivered(long atNanos, long message) implements RecordedEvent {}

  /** A message was lost on its way. */
  record Lost(long atNanos, long message, String why) implements RecordedEvent {}

  /**
   * A node took another role.
   *
   * @param what the role, e.g. "leads term 2"
   */
  record RoleChanged(long atNanos, String node, RoleLevel level, String what, String why)
      implements RecordedEvent {}

  /** A node did something alone: it voted, promised, wrote or learned. */
  record Acted(long atNanos, String node, Tone tone, String what, String why)
      implements RecordedEvent {}

  /**
   * A fault happened, or ended.
   *
   * @param nodes the nodes that are gone; empty if the fault concerns the network
   */
  record Fault(long atNanos, FaultKind kind, List<String> nodes, String what)
      implements RecordedEvent {
    public Fault {
      nodes = List.copyOf(nodes);
    }
  }

  /** Only routine messages were sent for a while, and a {@link ShortRecording} leaves them out. */
  record Skipped(long atNanos, long untilNanos, int messages, int lost) implements RecordedEvent {

    @Override
    public String toString() {
      return "%s ms of routine: %d message%s%s"
          .formatted(
              RecordingText.millis(untilNanos - atNanos),
              messages,
              messages == 1 ? "" : "s",
              lost == 0 ? "" : ", " + lost + " lost");
    }
  }

  /** A kind of fault, or its end. */
  enum FaultKind {
    CRASH,
    SPLIT,
    HEAL
  }

  /** The importance of a node to the others, whatever a protocol calls its role. */
  enum RoleLevel {
    FOLLOWS,
    TRIES,
    LEADS
  }

  /** Whether something is good news. */
  enum Tone {
    PLAIN,
    GOOD,
    BAD
  }
}

package io.troupe.actors.internal.group.machine;

import io.troupe.actors.internal.common.Awaited;
import io.troupe.actors.internal.group.client.ReplyTo;
import io.troupe.actors.internal.group.client.Request;
import io.troupe.actors.internal.group.snapshot.SnapshotCommand;
import io.troupe.protocols.Frame;
import io.troupe.protocols.LogPosition;
import java.util.List;

/** The messages to the {@link MachineActor}. */
public sealed interface MachineCommand extends Awaited {
  /** Answers those who wait for this command, which will not be carried out. */
  @Override
  default void giveUp(String why) {}

  /** Apply committed frames, in order; {@code waiting} holds those who wait for some of them. */
  record Apply(List<Frame> frames, List<Waiting> waiting) implements MachineCommand {
    @Override
    public void giveUp(String why) {
      giveUpAfter(0, why);
    }

    /** Answers those whose commands come after {@code applied}. */
    void giveUpAfter(long applied, String why) {
      for (Waiting frame : waiting) {
        for (int i = 0; i < frame.requests().size(); i++) {
          if (frame.firstIndex() + i > applied) {
            frame.requests().get(i).replyTo().unknown(why);
          }
        }
      }
    }
  }

  /**
   * Those who wait for the commands of one frame.
   *
   * @param firstIndex the index of the frame's first command after the leader's preface, if any
   * @param requests one for each command from there, in order; empty if nobody waits any more
   */
  record Waiting(long firstIndex, List<Request.Write> requests) {}

  /** Answer queries from the state as it is when all earlier messages are done. */
  record Query(List<Question> questions) implements MachineCommand {
    @Override
    public void giveUp(String why) {
      questions.forEach(question -> question.replyTo().unknown(why));
    }
  }

  /** One query; {@code query} is decoded. */
  record Question(Object query, ReplyTo replyTo) {}

  /** Freeze the state, which is that after {@code position}, and have it saved. */
  record TakeSnapshot(LogPosition position) implements MachineCommand {}

  /** Look again whether the state on disk has come so far that the log can be compacted. */
  record CheckDurable() implements MachineCommand {}

  /** Freeze a state on disk, to be sent to another replica as the snapshot at {@code position}. */
  record Freeze(LogPosition position) implements MachineCommand {}

  /** Replace the state by the durable snapshot at {@code position}. */
  record Restore(LogPosition position) implements MachineCommand {}

  /**
   * The log was compacted: have deleted what it does not refer to any more. It comes by way of the
   * machine, so that nothing is deleted which the machine was given before and has not come to.
   */
  record Compacted(SnapshotCommand.Prune what) implements MachineCommand {}

  /** The group was destroyed: delete the state. */
  record Destroy() implements MachineCommand {}

  /** The snapshot was read. */
  record Restored(LogPosition position) implements MachineCommand {}

  /** The snapshot could not be read, or the machine threw. */
  record RestoreFailed(LogPosition position, Throwable cause) implements MachineCommand {}
}

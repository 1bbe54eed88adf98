package io.troupe.actors.internal.group.replica;

import io.troupe.actors.Outcome.Reason;
import io.troupe.actors.internal.group.client.ClientCommand;
import io.troupe.actors.internal.group.client.ReplyTo;
import io.troupe.actors.internal.group.client.Request;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.Output;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.raft.Refusal;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Proposes a change of members, and answers its caller. Whoever leads later goes on with a change
 * that was begun. Belongs to the replica actor.
 */
final class MembersChange {
  /** The protocol's name for a change; batches of commands have others. */
  static final long ID = 0;

  private final Consumer<RaftInput> step;
  private @Nullable Asked asked;
  private long index;

  /** Whether the leader was too new to begin the change, which is tried again at each tick. */
  private boolean isEarly;

  private record Asked(ReplyTo replyTo, long nanos, RaftInput change) {}

  MembersChange(Consumer<RaftInput> step) {
    this.step = step;
  }

  void begin(Request.Change change) {
    begin(
        new Asked(
            change.replyTo(),
            change.askedNanos(),
            new RaftInput.ChangeMembers(ID, change.voters(), change.renewed(), change.from())));
  }

  void begin(ClientCommand.GoOnAlone alone) {
    begin(new Asked(alone.replyTo(), alone.askedNanos(), new RaftInput.GoOnAlone(ID)));
  }

  private void begin(Asked next) {
    if (asked != null) {
      refuse(next, "the members are being changed already");
    } else {
      asked = next;
      step.accept(next.change());
    }
  }

  void appended(Output.ProposalAppended output) {
    index = output.firstIndex();
  }

  void refused(Refusal reason) {
    switch (reason) {
      case Refusal.LeaderIsNew _ -> isEarly = true;
      case Refusal.ChangeInProgress running ->
          refuse("the members are being changed already: " + running.members());
      case Refusal.NoSuchChange impossible -> refuse(impossible.why());
      case Refusal.TransferInProgress transfer ->
          refuse("node " + transfer.target() + " is about to lead; try again");
      case Refusal.Overloaded overloaded ->
          refuse("the leader has reached its limit of " + overloaded.limit() + "; try again");
      default -> refuse("the leader is changing; try again");
    }
  }

  void committed(long committedIndex, Members members) {
    if (asked != null && !isEarly && committedIndex >= index) {
      asked.replyTo().committedEncoded(members.encode(), committedIndex);
      asked = null;
    }
  }

  /** Tries again what was too early, and gives up what was asked for before a deadline. */
  void tick(long deadlineNanos) {
    if (asked != null && asked.nanos() - deadlineNanos < 0) {
      giveUp("no quorum answers; the change may still be carried out: see the group's status");
    } else if (asked != null && isEarly) {
      isEarly = false;
      step.accept(asked.change());
    }
  }

  /** Stops waiting. The outcome is unknown, unless the change was not begun yet. */
  void giveUp(String why) {
    if (isEarly) {
      refuse("the leader did not reach the quorum that this needs; the members are not changed");
    } else if (asked != null) {
      asked.replyTo().unknown(why);
      asked = null;
    }
  }

  private void refuse(String why) {
    if (asked != null) {
      refuse(asked, why);
      asked = null;
    }
    isEarly = false;
  }

  /**
   * The caller gets only the text. The reason is one that every release passes on to the caller;
   * with others, a node that has forwarded the request would try it again.
   */
  private static void refuse(Asked change, String why) {
    change.replyTo().rejected(Reason.OVERLOADED, why, Optional.empty());
  }
}

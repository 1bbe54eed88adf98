package io.troupe.simulator.actors.evidence;

import io.troupe.sharding.internal.proto.rows.Rows;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Reply;
import java.util.List;

/**
 * A command that a shard has just committed, and all that came of it.
 *
 * @param sent as the log has it, which may be a request around the command
 */
public record Commit(int shard, Command sent, Reply reply, List<Change> changes) {
  /** Returns the command without the request around it. */
  public Command command() {
    return sent.hasRequest() ? sent.getRequest().getCommand() : sent;
  }

  /** Returns the rows of an entity's write; none for any other command, and for a piece. */
  public Rows rows() {
    Command command = command();
    if (command.hasAppend()) {
      return command.getAppend().getRows();
    }
    return command.hasWriteRows()
        ? command.getWriteRows().getRows()
        : command.getChangeState().getRows();
  }

  /** Returns the changes of the keys with a letter. */
  public List<Change> changesOf(char kind) {
    return changes.stream().filter(it -> it.kind() == kind).toList();
  }

  /** Returns whether an operator has ordered it, so that it may end any row. */
  boolean isOfOperator() {
    Command command = command();
    return command.hasErase() || command.hasLoad() || command.hasDropDelivery();
  }

  @Override
  public String toString() {
    return command().getBodyCase() + " in shard " + shard;
  }
}

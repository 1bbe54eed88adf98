package io.troupe.actors.internal.group.log;

import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.protocols.raft.LogEvent;
import java.util.List;
import org.apache.pekko.actor.DeadLetterSuppression;

/**
 * The commands that the durable log of a group takes: the seam behind which another store can take
 * the place of Pekko Persistence. A log reads itself back when it starts and answers with {@link
 * LogReply.Recovered}; it answers every append, in order, with {@link LogReply.Persisted}; and
 * anything that it cannot do with {@link ReplicaCommand.Failed}, after which it does nothing more.
 */
sealed interface LogCommand {
  /**
   * Append these events, all or nothing, after everything before. More may be appended before this
   * is answered; the replica bounds how much.
   */
  record Append(long write, List<LogEvent> events) implements LogCommand {}

  /** Nobody reads the frames up to {@code index} any more, which a compaction has dropped. */
  record Release(long index) implements LogCommand, DeadLetterSuppression {}

  /** Deletes what the last compaction has freed, which may have been in an earlier life. */
  record DeleteFreed() implements LogCommand {}
}

package io.troupe.actors.internal.group.client;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.troupe.actors.Outcome.Reason;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.RaftInput;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A request of a client, on its way to the leader. */
public sealed interface Request extends ClientCommand {
  ReplyTo replyTo();

  /** Returns when it was asked, in nanoseconds of the node's monotonic clock. */
  long askedNanos();

  /** Returns the bytes that the request counts for in every queue. */
  int sizeBytes();

  /** It is in no log and never will be. */
  @Override
  default void giveUp(String why) {
    replyTo().rejected(Reason.STOPPED, why, Optional.empty());
  }

  /** Have a command committed; {@code command} is encoded. */
  record Write(Bytes command, ReplyTo replyTo, long askedNanos) implements Request {
    @Override
    public int sizeBytes() {
      return command.size();
    }
  }

  /**
   * Have the members of the group changed. The reply is the members at the first stage of the
   * change, encoded, once that is committed.
   *
   * @param renewed see {@link RaftInput.ChangeMembers}
   * @param from see {@link RaftInput.ChangeMembers}
   */
  record Change(
      List<NodeId> voters,
      Optional<NodeId> renewed,
      List<NodeId> from,
      ReplyTo replyTo,
      long askedNanos)
      implements Request {
    public Change {
      voters = List.copyOf(voters);
      from = List.copyOf(from);
    }

    /**
     * Reads what {@link #encoded} wrote.
     *
     * @throws IllegalArgumentException if it is something else
     */
    static Change decode(Bytes change, ReplyTo replyTo, long askedNanos) {
      String[] words = US_ASCII.decode(change.asReadOnlyBuffer()).toString().split(" ", -1);
      if (words.length != 2 && words.length != 3) {
        throw new IllegalArgumentException("it has " + words.length + " fields instead of 2 or 3");
      }
      List<NodeId> voters = nodes(words[0]);
      List<NodeId> from = words.length == 3 ? nodes(words[2]) : List.of();
      return new Change(voters, nodes(words[1]).stream().findFirst(), from, replyTo, askedNanos);
    }

    private static List<NodeId> nodes(String names) {
      return names.isEmpty()
          ? List.of()
          : Stream.of(names.split(",", -1)).map(NodeId::new).toList();
    }

    Bytes encoded() {
      String text = names(voters) + " " + renewed.map(NodeId::value).orElse("");
      return Bytes.wrap((from.isEmpty() ? text : text + " " + names(from)).getBytes(US_ASCII));
    }

    private static String names(List<NodeId> nodes) {
      return nodes.stream().map(NodeId::value).collect(Collectors.joining(","));
    }

    @Override
    public int sizeBytes() {
      return 0;
    }
  }

  /**
   * Say how far the group has committed, and who its members are; the reply is the members,
   * encoded, or empty while they change. A state that holds everything up to its index answers
   * reads that were asked before.
   *
   * @param isWatched whether the replica that asks is to hear of commits at once, see {@link
   *     RaftInput.FollowerWatched}
   */
  record ReadIndex(ReplyTo replyTo, long askedNanos, boolean isWatched) implements Request {
    /** The content of a request of a watched replica. Earlier releases ignore the content. */
    private static final Bytes WATCHED = Bytes.wrap(new byte[] {1});

    static ReadIndex decode(Bytes content, ReplyTo replyTo, long askedNanos) {
      return new ReadIndex(replyTo, askedNanos, content.equals(WATCHED));
    }

    Bytes encoded() {
      return isWatched ? WATCHED : Bytes.EMPTY;
    }

    @Override
    public int sizeBytes() {
      return 0;
    }
  }

  /**
   * Answer a query linearizably; {@code query} is decoded.
   *
   * @param maxAgeNanos for how long before {@code askedNanos} writes may be missing
   */
  record Read(Object query, ReplyTo replyTo, long askedNanos, long maxAgeNanos) implements Request {
    @Override
    public int sizeBytes() {
      return 0;
    }
  }
}

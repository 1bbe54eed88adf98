package io.troupe.sharding.internal.entity.routing;

import io.troupe.protocols.NodeId;
import java.util.Optional;
import org.apache.pekko.actor.WrappedMessage;
import org.jspecify.annotations.Nullable;

/** The messages between a {@link Route} and the region that hosts its shard's entities. */
public sealed interface RegionMessage {
  /** Stands for the id of a host if there is none. */
  long NO_HOST = 0;

  /**
   * Names a route, and one of its questions.
   *
   * @param type name of the entities' type
   * @param node that has the route
   * @param question for a message to an entity, the one by which its host was found
   */
  record Origin(String type, int shard, NodeId node, long question) {}

  Origin origin();

  /** Asks which host takes the shard's messages. */
  record FindHost(Origin origin) implements RegionMessage {}

  /**
   * Answers that. Messages that came before the question, and were for another host, have reached
   * their entities or have been returned.
   *
   * @param host its id, or {@link #NO_HOST}
   * @param hasType whether the node has started the type
   * @param leader of the shard, as the node knows it
   */
  record HostFound(Origin origin, long host, boolean hasType, Optional<NodeId> leader)
      implements RegionMessage {}

  /**
   * A message that only this host may deliver.
   *
   * @param support the number of the support that the route's node gave the host's node when this
   *     message left; 0 if it brings none
   * @param shardId that the classic extractor of the host's region finds in the message; it does
   *     not travel between nodes
   */
  record ToHost(
      Origin origin, long host, EntityMessage message, long support, @Nullable String shardId)
      implements RegionMessage, WrappedMessage {
    public ToHost(Origin origin, long host, EntityMessage message) {
      this(origin, host, message, 0, null);
    }

    public ToHost withSupport(long number) {
      return new ToHost(origin, host, message, number, shardId);
    }

    public Returned returned() {
      return new Returned(origin, message);
    }

    /** Returns the same with what was found in its envelope. */
    public ToHost withContent(Object content) {
      return new ToHost(origin, host, message.withContent(content), support, shardId);
    }

    public ToHost withShardId(String named) {
      return new ToHost(origin, host, message, support, named);
    }
  }

  /** A message that was not delivered, as its host has left. */
  record Returned(Origin origin, EntityMessage message) implements RegionMessage, WrappedMessage {}
}

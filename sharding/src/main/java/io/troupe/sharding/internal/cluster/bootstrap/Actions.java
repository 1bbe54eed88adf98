package io.troupe.sharding.internal.cluster.bootstrap;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.internal.cluster.ring.KnownStore;
import io.troupe.sharding.internal.proto.ring.BeginNote;
import io.troupe.sharding.internal.proto.ring.RingCommand;
import io.troupe.sharding.internal.proto.ring.RingState;
import java.util.List;
import org.apache.pekko.Done;

/** The outputs of a {@link Bootstrap}. Answers come back as inputs, in later steps. */
interface Actions {
  /** Returns the way to Pekko Cluster, and to the actors of other nodes. */
  PekkoAccess pekko();

  /** Starts the store on this node, unless it runs. */
  void startStore();

  /** Has the gateway greet an address. */
  void lookFor(String address);

  /** Raises the compatibility level as far as these nodes and all peers understand it. */
  void raiseLevel(List<NodeId> founders);

  void send(NodeId node, BeginNote note);

  /** Lets this node's replica help to begin the ring group. */
  void beginRing();

  /**
   * Lets this founder of a new cluster begin the application's groups. A restore does not: it
   * follows a loss, and a backup lacks those groups.
   */
  void permitGroups();

  void write(RingCommand command);

  void reply(BeginCommand command, AdminResult<Done> result);

  /** Asks a peer for its {@link KnownStore}. */
  void askForStore(NodeId peer);

  /** Asks a shard whether it was restored. */
  void askShard(int shard);

  /** Drops a peer that has turned out to be of another store. */
  void turnAway(NodeId peer, KnownStore store);

  /** Stores that this node has founded a second store, beside the given one. */
  void noteSecondStore(RingState own, KnownStore first);

  void endNode();

  /** Ends this node as a downed member ends, so that it is started again. */
  void endForQuarantine(String by);
}

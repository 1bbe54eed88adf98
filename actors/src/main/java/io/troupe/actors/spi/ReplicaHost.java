package io.troupe.actors.spi;

import io.troupe.actors.MembersChangeException;
import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Scheduler;

/**
 * A node, for code that decides at run time which groups have a replica on it, as {@code
 * troupe-sharding} does. Implemented by Troupe only: later releases add methods. Thread-safe.
 *
 * <p>Methods that need a running node throw {@link TroupeConfigurationException} if there is none,
 * or if a setting is wrong. A group is started, joined or called once; a second time throws {@link
 * IllegalStateException}.
 */
public interface ReplicaHost {
  /** Returns the node of {@code system}. */
  static ReplicaHost get(ActorSystem<?> system) {
    return (ReplicaHost) NodeExtension.ID.apply(system);
  }

  /**
   * Starts this node, if the configuration has no {@code troupe.node-id}.
   *
   * @param self its name, which must be the same whenever it uses this directory
   * @throws IllegalStateException if it runs already
   */
  void run(NodeId self, Path dataDir);

  /**
   * Starts this node as a guest, if the configuration has no {@code troupe.node-id}. A guest calls
   * groups and can have no replica. It may come back with a new directory each time, and the other
   * nodes forget it when it is gone. They refuse a guest that has the name of a regular node,
   * unless it comes with that node's directory.
   *
   * @param self its name, which no other node has at the same time
   * @throws IllegalStateException if it runs already
   */
  void runAsGuest(NodeId self, Path dataDir);

  /**
   * Returns {@code troupe.data-dir}, also before the node runs.
   *
   * @throws TroupeConfigurationException if it is probably not what was meant, and has no data
   */
  Path configuredDirectory();

  /** Returns this node's name; empty if it does not run. */
  Optional<NodeId> self();

  /** Returns a path in this node's data directory; it need not exist. */
  Path directory(String name);

  /** Returns the random id that this node's data directory got when it was created. */
  UUID directoryId();

  /**
   * Returns whether the application has started a group, a register or a synod here, and this node
   * may bootstrap none until {@link #init}.
   */
  boolean awaitsInit();

  /**
   * Returns the kind and name of a group, a register or a synod that has had no data here, and no
   * other member with data in reach, for a while, and that this node may not bootstrap.
   */
  Optional<String> notBegun();

  /** Does what {@link io.troupe.actors.Troupe#init} does. */
  CompletionStage<Done> init();

  /** Opens this node's journal now, which may take seconds. Otherwise the first replica does. */
  void openJournal();

  /**
   * Tells {@code listener}, in place of an earlier one, how many nanoseconds each sync of this
   * node's embedded journal took. It runs on the journal's thread, and must neither block nor
   * throw.
   */
  void onSync(LongConsumer listener);

  /**
   * Completes when no file of the embedded journal holds an entry that was deleted before this
   * call; at once if the logs are in another journal. May block while the journal is opened.
   */
  CompletionStage<Void> scrubJournal();

  /** Says for whom logs may be kept. Logs that have more are shortened soon. Does not block. */
  default void setLogRoom(LogRoom room) {}

  /**
   * Returns what remains of the snapshot transfers that this node receives; empty if none has
   * lasted seconds.
   */
  default Optional<CopyProgress> copyProgress() {
    return Optional.empty();
  }

  /** Returns this node's clock, randomness and links to others, which a simulation replaces. */
  Surroundings surroundings();

  /**
   * Returns a scheduler that follows the clock of the surroundings, also under {@code ManualTime}.
   */
  Scheduler scheduler();

  /** Returns what gives this node's background work its turns. */
  Pace pace();

  /** Returns which messages, commands and formats this node may use. */
  Compatibility compatibility();

  /** Returns what this node knows of stale disks. */
  OldCopies oldCopies();

  /** Returns whether {@code peer} and this node hear each other, or it is this node. */
  boolean isReachable(NodeId peer);

  /** Returns what is known of the connections to {@code peer}. This node is reachable. */
  Contact contactWith(NodeId peer);

  /** Returns the faults of this node's connections, and its certificate. Does not block. */
  Connections connections();

  /** Returns the other processes that run with the id of this node or of a peer. */
  List<Duplicate> duplicates();

  /** Returns this process, if it has stopped its groups because another node holds its id. */
  Optional<Duplicate> asDuplicate();

  /**
   * Sends a message to one of Troupe's system actors on the node that was last met, without
   * blocking. From compatibility level 5 it takes a direct connection if there is one, and
   * otherwise Artery. It arrives at most once, without a sender, and may overtake earlier messages.
   *
   * @param path {@code /system/troupe-} and a name of small letters and hyphens
   * @param message has a serializer, and fits into Artery's {@code maximum-frame-size}
   */
  void tell(NodeId peer, String path, Object message);

  /** Returns the calls to other nodes whose requests or answers are large. */
  BulkCalls bulkCalls();

  /** Sets which nodes this one turns away. Call it before the node runs. */
  void filterPeers(PeerFilter filter);

  /** Greets an address, as if it were a contact point, until a node answers there. */
  void lookFor(Address address);

  /** Returns the Pekko address at which a node was last met, if it is known. */
  Optional<String> addressOf(NodeId peer);

  /** Returns the link to the incarnation of a node that was last met, if it is known. */
  Optional<PeerLink> linkTo(NodeId peer);

  /**
   * Returns the number of the support that this node gives a peer now; 0 if it gives none. A
   * message that is sent afterwards can bring the number to {@link HostedGroup#confirmLeader(long,
   * java.util.Map)}.
   */
  long supportFor(NodeId peer);

  /**
   * Gives {@code receiver}, in place of an earlier one, what other nodes send through a {@link
   * PeerLink.Connection}. It runs on the threads that also read heartbeats, and must neither block
   * nor throw.
   */
  void onDirectFrame(Consumer<byte[]> receiver);

  /**
   * Returns the Pekko addresses of the other nodes that {@linkplain #isReachable are reachable}.
   */
  Map<NodeId, String> reachablePeers();

  /**
   * Starts a replica that may bootstrap a new group together with the other voters. A replica that
   * has a log goes by the members in that log.
   */
  <C, Q, R> HostedGroup<C, Q, R> start(
      ReplicatedGroup<C, Q, R> group, GroupOptions options, List<NodeId> firstVoters);

  /**
   * Starts a replica of a group that was bootstrapped with these voters. It differs from one that
   * is {@linkplain #start started} only if it is empty: it then does not help to bootstrap the
   * group again.
   */
  <C, Q, R> HostedGroup<C, Q, R> resume(
      ReplicatedGroup<C, Q, R> group, GroupOptions options, List<NodeId> firstVoters);

  /**
   * Starts a replica of a group that exists already. It never bootstraps a new group, and votes
   * only once the group has made it a member.
   *
   * @param members nodes to ask for the group; they may include this one
   */
  <C, Q, R> HostedGroup<C, Q, R> join(
      ReplicatedGroup<C, Q, R> group, GroupOptions options, List<NodeId> members);

  /**
   * Returns a handle on a group that has no replica here, see {@link
   * io.troupe.actors.Troupe#call(ReplicatedGroup)}.
   *
   * @param members must not include this node
   */
  <C, Q, R> HostedGroup<C, Q, R> call(
      ReplicatedGroup<C, Q, R> group, GroupOptions options, List<NodeId> members);

  /** Returns the groups that have a replica here, also the application's, by name. */
  List<HostedGroup<?, ?, ?>> groupsWithReplica();

  /**
   * Returns whether this node has stored a replica of a group that was not {@linkplain
   * #deleteReplica deleted}. Other members may rely on it, so start it.
   */
  boolean hasReplica(GroupId group);

  /**
   * {@linkplain #join Joins} a group that this node has only called so far. Its handle stays valid.
   *
   * @return completes when the replica is started
   */
  CompletionStage<Done> addReplica(GroupId group, GroupOptions options, List<NodeId> members);

  /**
   * Starts a {@linkplain #resume resumed} replica again, as if it had been {@linkplain #start
   * started}: it may now help to bootstrap its group. Its handle stays valid.
   *
   * @return completes when the replica is started
   */
  CompletionStage<Done> beginReplica(GroupId group, GroupOptions options, List<NodeId> firstVoters);

  /**
   * Stops this node's replica of a group, keeps what it has stored, and {@linkplain #call calls}
   * {@code members} from now on. {@link #addReplica} starts it again. {@link #deleteReplica} now
   * deletes it even if this node is a member, which is like the loss of its disk.
   *
   * @return completes when the replica has stopped
   */
  CompletionStage<Done> stopReplica(GroupId group, GroupOptions options, List<NodeId> members);

  /**
   * Deletes this node's replica of a group, if there is one, with all that it has stored, and
   * {@linkplain #call calls} {@code members} from now on. The group's handle stays valid.
   *
   * @return completes when all is deleted; fails with {@link MembersChangeException.Refused}, and
   *     deletes nothing, if this node may still be a member
   */
  CompletionStage<Done> deleteReplica(GroupId group, GroupOptions options, List<NodeId> members);
}

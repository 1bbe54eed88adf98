package io.troupe.actors;

import com.typesafe.config.Config;
import io.troupe.actors.internal.node.Node;
import io.troupe.actors.spi.Compatibility;
import io.troupe.actors.spi.Surroundings;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;

/**
 * The Pekko extension: Troupe in one ActorSystem. It starts with the system if {@code
 * troupe.node-id} is set, and checks its configuration then; when the system is shut down in a
 * coordinated way, it hands over what it leads before the node leaves.
 */
public final class Troupe implements Extension {
  private final Node node;

  private Troupe(ActorSystem<?> system) {
    this.node = new Node(system);
  }

  /**
   * Checks Troupe's part of a configuration before an ActorSystem is made of it, and so before any
   * port is bound or file written. {@link #get} does the same.
   *
   * @param systemName the name that the ActorSystem will have
   * @throws TroupeConfigurationException if a setting is missing or wrong; the message names it
   */
  public static void check(String systemName, Config config) {
    Node.check(systemName, config);
  }

  /**
   * The extension of {@code system}.
   *
   * @throws TroupeConfigurationException if a setting is missing or wrong; the message names it
   */
  public static Troupe get(ActorSystem<?> system) {
    return Id.INSTANCE.apply(system);
  }

  /**
   * Starts this node's replica of {@code group} and returns at once; requests wait until a leader
   * is elected.
   *
   * @throws TroupeConfigurationException if a setting is missing or wrong; the message names it
   * @throws IllegalStateException if the group is already started here
   */
  public <C, Q, R> Group<C, Q, R> start(ReplicatedGroup<C, Q, R> group) {
    return node.start(group);
  }

  /**
   * Starts this node's replica of {@code group} with settings that do not stand in the
   * configuration.
   *
   * @param settings what would stand in {@code troupe.groups.NAME}: {@code voters}, and sections
   *     {@code raft} and {@code client} with what shall differ from those of {@code troupe}
   * @throws TroupeConfigurationException if a setting is missing or wrong; the message names it
   * @throws IllegalStateException if the group is already started here
   */
  public <C, Q, R> Group<C, Q, R> start(ReplicatedGroup<C, Q, R> group, Config settings) {
    return node.start(group, settings);
  }

  /**
   * Returns a handle on {@code group}, whose replicas the configuration places on other nodes; as
   * {@link #call(ReplicatedGroup, Config)}.
   *
   * @throws TroupeConfigurationException if a setting is missing or wrong; the message names it
   * @throws IllegalStateException if the group is already started or called here
   */
  public <C, Q, R> Group<C, Q, R> call(ReplicatedGroup<C, Q, R> group) {
    return node.call(group);
  }

  /**
   * Returns a handle on {@code group}, which has its replicas on other nodes. It works as {@link
   * Group} says, but for what concerns this node's replica, as there is none:
   *
   * <ul>
   *   <li>{@code readLocal} is {@code Rejected(STOPPED)}, and {@code status} fails;
   *   <li>{@code confirmLeader} is false, and {@code transferLeadership} does nothing;
   *   <li>{@code watchLeader} tells of a leader once it has answered a request, with 0 for its
   *       term, which this node does not know. While there are no requests, there is no news.
   * </ul>
   *
   * @param settings as for {@link #start(ReplicatedGroup, Config)}, with {@code voters} that do not
   *     name this node
   * @throws TroupeConfigurationException if a setting is missing or wrong; the message names it
   * @throws IllegalStateException if the group is already started or called here
   */
  public <C, Q, R> Group<C, Q, R> call(ReplicatedGroup<C, Q, R> group, Config settings) {
    return node.call(group, settings);
  }

  /**
   * Starts Troupe in this ActorSystem, if its configuration has no {@code troupe.node-id}.
   *
   * @param self this node's name, which must be the same whenever it uses this directory
   * @throws IllegalStateException if it runs already
   * @throws TroupeConfigurationException if the directory cannot be used
   */
  public void run(NodeId self, Path dataDir) {
    node.run(self, dataDir, /* isGuest= */ false);
  }

  /**
   * Starts Troupe in this ActorSystem as a guest, if its configuration has no {@code
   * troupe.node-id}. A guest {@linkplain #call calls} groups and keeps nothing for them: it can
   * have no replica, synod or register. So it may come and go, each time with a new directory, and
   * the other nodes forget it when it is gone. They refuse a guest that has the name of a node that
   * is none, unless it comes with that node's directory.
   *
   * @param self this node's name, which no other node has at the same time
   * @throws IllegalStateException if it runs already
   * @throws TroupeConfigurationException if the directory cannot be used
   */
  public void runAsGuest(NodeId self, Path dataDir) {
    node.run(self, dataDir, /* isGuest= */ true);
  }

  /**
   * Ends this node's part in a group: hands leadership over, answers everybody who waits, and
   * stops. What is on the disk stays, so the group can be started here again. Until then it is a
   * member that is away: let the group change its members first if that shall last.
   *
   * @return completes when the group has stopped here
   * @throws IllegalStateException if it is not started or called here
   */
  public CompletionStage<Done> close(GroupId group) {
    return node.close(group);
  }

  /**
   * Has this node, which has only {@linkplain #call called} a group, keep a replica of it from now
   * on. The group's handle stays the same. The replica counts when the group has made this node a
   * member, see {@link Group#changeMembers}.
   *
   * @param settings as for {@link #start(ReplicatedGroup, Config)}; {@code voters} are members that
   *     know the group
   * @return completes when the replica is started
   * @throws TroupeConfigurationException if a setting is missing or wrong; the message names it
   * @throws IllegalStateException if the group is neither started nor called here
   */
  public CompletionStage<Done> startReplica(GroupId group, Config settings) {
    return node.startReplica(group, settings);
  }

  /**
   * Returns whether this node has stored something for a replica of a group, which was not
   * {@linkplain #deleteReplica deleted}. Other members may rely on it: start the replica.
   */
  public boolean hasReplica(GroupId group) {
    return node.hasReplica(group);
  }

  /**
   * Deletes this node's replica of a group that it is no member of any more, with all that the
   * replica has stored. From now on the node {@linkplain #call calls} the group. The group's handle
   * stays the same.
   *
   * @param settings as for {@link #call(ReplicatedGroup, Config)}
   * @return completes when all is deleted; fails with a {@link MembersChangeException.Refused}, and
   *     nothing is deleted, if this node may be a member
   * @throws TroupeConfigurationException if a setting is missing or wrong; the message names it
   * @throws IllegalStateException if the group is neither started nor called here
   */
  public CompletionStage<Done> deleteReplica(GroupId group, Config settings) {
    return node.deleteReplica(group, settings);
  }

  /**
   * Returns all groups that were started or called here, for tools that show or change any of them.
   */
  public List<Group<?, ?, ?>> groups() {
    return node.groups();
  }

  /** Returns this node's name; empty if Troupe does not run here. */
  public Optional<NodeId> self() {
    return node.self();
  }

  /**
   * Returns a directory of its own below this node's data directory; it need not exist.
   *
   * @throws TroupeConfigurationException if Troupe does not run here
   */
  public Path directory(String name) {
    return node.directory(name);
  }

  /**
   * Opens this node's journal now. Otherwise the first replica or role does that.
   *
   * @throws TroupeConfigurationException if Troupe does not run here, or the journal cannot be used
   */
  public void openJournal() {
    node.openJournal();
  }

  /**
   * Returns where a node was last met, as Pekko writes an address; empty if it never was, or was a
   * guest and is gone.
   */
  public Optional<String> addressOf(NodeId peer) {
    return node.addressOf(peer);
  }

  /**
   * Returns what this node stands on: its clock, its chance and its ways to others. For what is
   * built on groups and shall be simulated with them.
   */
  public Surroundings surroundings() {
    return node.surroundings();
  }

  /**
   * Returns which messages, commands and formats this node may use. For what is built on groups.
   *
   * @throws TroupeConfigurationException if Troupe does not run here
   */
  public Compatibility compatibility() {
    return node.compatibility();
  }

  /**
   * Returns whether {@code peer} and this node hear each other, or it is this node. A peer is
   * unreachable as soon as its connection is reset.
   */
  public boolean isReachable(NodeId peer) {
    return node.isReachable(peer);
  }

  /**
   * Starts this node's roles in a decision, and returns at once.
   *
   * @throws TroupeConfigurationException if a setting is missing or wrong; the message names it
   * @throws IllegalStateException if it is already started here
   */
  public <V> Synod<V> synod(SynodSpec<V> synod) {
    return node.synod(synod);
  }

  /**
   * Starts this node's roles in replicated registers, and returns at once.
   *
   * @throws TroupeConfigurationException if a setting is missing or wrong; the message names it
   * @throws IllegalStateException if they are already started here
   */
  public <S> ReplicatedRegister<S> register(RegisterSpec<S> register) {
    return node.register(register);
  }

  /** The extension's id, by which Pekko starts it with the system. */
  public static final class Id extends ExtensionId<Troupe> {
    private static final Id INSTANCE = new Id();

    private Id() {}

    public static Id getInstance() {
      return INSTANCE;
    }

    @Override
    public Troupe createExtension(ActorSystem<?> system) {
      return new Troupe(system);
    }
  }
}

package io.troupe.actors;

import static java.util.Objects.requireNonNull;

import com.typesafe.config.Config;
import io.troupe.actors.internal.node.Node;
import io.troupe.actors.spi.FailedStart;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import java.time.Clock;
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
 * coordinated way, it transfers the leadership of its groups before the node leaves.
 */
public final class Troupe implements Extension {
  private final Node node;

  private Troupe(ActorSystem<?> system) {
    this.node = Node.get(system);
  }

  /**
   * Checks Troupe's settings in a configuration before an ActorSystem is made of it, and so before
   * any port is bound or file written. {@link #get} does the same.
   *
   * @param systemName the name that the ActorSystem will have
   * @throws TroupeConfigurationException if a setting is missing or wrong; the message names it
   */
  public static void check(String systemName, Config config) {
    requireNonNull(systemName, "systemName");
    requireNonNull(config, "config");
    Node.check(systemName, config);
  }

  /**
   * Returns the extension of {@code system}.
   *
   * @throws TroupeConfigurationException if a setting is missing or wrong; the message names it
   */
  public static Troupe get(ActorSystem<?> system) {
    requireNonNull(system, "system");
    return Id.INSTANCE.apply(system);
  }

  /**
   * Returns the time of day that durable timers, keys and the timestamps of events follow, in UTC.
   * It is the system's clock, unless a {@code TestCluster} was started at an instant.
   */
  public Clock clock() {
    return node.surroundings().testClock().orElseGet(Clock::systemUTC);
  }

  /**
   * Lets this node bootstrap the application's groups, registers and synods that have no data on
   * any member, now and for the life of its data directory. A server bootstraps none before, as it
   * cannot tell a first start from the loss of all volumes. {@code troupe init} does the same.
   *
   * <p>Call it once, on one of the first members, because an operator has said so. An application
   * that calls it at each start would bootstrap empty groups after such a loss.
   *
   * @return completes when the permit is durable
   * @throws TroupeConfigurationException if this node has no {@code troupe.node-id}
   */
  public CompletionStage<Done> init() {
    return node.init();
  }

  /**
   * Starts this node's replica of {@code group} and returns at once; requests wait until a leader
   * is elected.
   *
   * @throws TroupeConfigurationException if a setting is missing or wrong; the message names it
   * @throws IllegalStateException if the group is already started here
   */
  public <C, Q, R> Group<C, Q, R> start(ReplicatedGroup<C, Q, R> group) {
    requireNonNull(group, "group");
    return node.start(group);
  }

  /**
   * Starts this node's replica of {@code group} with settings that are not in the configuration.
   *
   * @param settings the content that would be in {@code troupe.groups.NAME}: {@code voters}, and
   *     sections {@code raft} and {@code client} that override those of {@code troupe}
   * @throws TroupeConfigurationException if a setting is missing or wrong; the message names it
   * @throws IllegalStateException if the group is already started here
   */
  public <C, Q, R> Group<C, Q, R> start(ReplicatedGroup<C, Q, R> group, Config settings) {
    requireNonNull(group, "group");
    requireNonNull(settings, "settings");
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
    requireNonNull(group, "group");
    return node.call(group);
  }

  /**
   * Returns a handle on {@code group}, which has its replicas on other nodes. It works as {@link
   * Group} says, except for the methods that need a replica on this node:
   *
   * <ul>
   *   <li>{@code readLocal} is {@code Rejected(STOPPED)}, and {@code status} fails;
   *   <li>{@code transferLeadership} does nothing;
   *   <li>{@code watchLeader} tells of a leader once it has answered a request, with 0 for its
   *       term, which this node does not know. Without requests, it hears of no change.
   * </ul>
   *
   * @param settings as for {@link #start(ReplicatedGroup, Config)}, with {@code voters} that do not
   *     name this node
   * @throws TroupeConfigurationException if a setting is missing or wrong; the message names it
   * @throws IllegalStateException if the group is already started or called here
   */
  public <C, Q, R> Group<C, Q, R> call(ReplicatedGroup<C, Q, R> group, Config settings) {
    requireNonNull(group, "group");
    requireNonNull(settings, "settings");
    return node.call(group, settings);
  }

  /**
   * Stops a group on this node, after transferring leadership and answering all pending requests.
   * What is on the disk stays, so the group can be started here again. Until then the others see an
   * unreachable member. To leave for good, change the members first.
   *
   * @return completes when the group has stopped here
   * @throws IllegalStateException if it is not started or called here
   */
  public CompletionStage<Done> close(GroupId group) {
    requireNonNull(group, "group");
    return node.close(group);
  }

  /**
   * Returns all groups that were started or called here, for tools that show or change any of them.
   */
  public List<Group<?, ?, ?>> groups() {
    return node.groups();
  }

  /** Returns this node's id; empty if Troupe does not run here. */
  public Optional<NodeId> self() {
    return node.self();
  }

  /**
   * Returns the Pekko address at which a node was last seen; empty if it never was, or if it had no
   * replicas and is gone.
   */
  public Optional<String> addressOf(NodeId peer) {
    requireNonNull(peer, "peer");
    return node.addressOf(peer);
  }

  /**
   * Returns whether {@code peer} and this node hear each other, or it is this node. A peer is
   * unreachable as soon as its connection is reset.
   */
  public boolean isReachable(NodeId peer) {
    requireNonNull(peer, "peer");
    return node.isReachable(peer);
  }

  /**
   * Starts this node's roles in a decision, and returns at once.
   *
   * @throws TroupeConfigurationException if a setting is missing or wrong; the message names it
   * @throws IllegalStateException if it is already started here
   */
  public <V> Synod<V> synod(SynodSpec<V> synod) {
    requireNonNull(synod, "synod");
    return node.synod(synod);
  }

  /**
   * Starts this node's roles in replicated registers, and returns at once.
   *
   * @throws TroupeConfigurationException if a setting is missing or wrong; the message names it
   * @throws IllegalStateException if they are already started here
   */
  public <S> ReplicatedRegister<S> register(RegisterSpec<S> register) {
    requireNonNull(register, "register");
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
      return FailedStart.guard(system, () -> new Troupe(system));
    }
  }
}

package io.troupe.actors.internal.node;

import com.typesafe.config.Config;
import io.troupe.actors.Group;
import io.troupe.actors.MembersChangeException;
import io.troupe.actors.RegisterSpec;
import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.ReplicatedRegister;
import io.troupe.actors.Synod;
import io.troupe.actors.SynodSpec;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.internal.common.ByteBudget;
import io.troupe.actors.internal.common.Callers;
import io.troupe.actors.internal.common.TroupeDispatcher;
import io.troupe.actors.internal.group.ReplicaSettings;
import io.troupe.actors.internal.group.client.GroupHandle;
import io.troupe.actors.internal.transport.MetNode;
import io.troupe.actors.internal.transport.direct.DirectSettings;
import io.troupe.actors.internal.wire.Addressee;
import io.troupe.actors.spi.Compatibility;
import io.troupe.actors.spi.Surroundings;
import io.troupe.actors.spi.SurroundingsSetup;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Troupe in one ActorSystem: its data directory, its actors, and their part in the system's
 * shutdown. Behind {@link io.troupe.actors.Troupe}; internal. Thread-safe.
 */
public final class Node {
  private static final Logger LOG = LoggerFactory.getLogger(Node.class);
  private static final Duration LOOK_FOR_LATE = Duration.ofSeconds(1);

  /** Everything on the path of a command runs in this system. */
  private final ActorSystem<?> system;

  private final Surroundings surroundings;
  private final TroupeSettings settings;
  private final @Nullable DirectSettings direct;
  private final Map<GroupId, GroupHandle<?, ?, ?>> groups = new HashMap<>();
  private final Map<NodeId, MetNode> met = new ConcurrentHashMap<>();
  private final List<Callers<?, ?>> callers = new CopyOnWriteArrayList<>();
  private volatile boolean hasEnded;
  private final GroupParts parts;
  private final ByteBudget requests;
  private volatile @Nullable RunningNode running;

  /**
   * @throws TroupeConfigurationException if a setting is unknown or wrong
   */
  public Node(ActorSystem<?> system) {
    this.system = system;
    Optional<SurroundingsSetup> others = system.settings().setup().get(SurroundingsSetup.class);
    this.surroundings =
        others.map(setup -> setup.of(system)).orElseGet(() -> new ThisMachine(system));
    this.settings = TroupeSettings.from(system.settings().config(), surroundings.address());
    this.requests = new ByteBudget(settings.budget().requestBytes());
    this.parts = new GroupParts(settings, surroundings, system.scheduler());
    this.direct = others.isPresent() ? null : settings.direct().orElse(null);
    settings.nodeId().ifPresent(self -> run(self, settings.dataDir(), /* isGuest= */ false));
  }

  /**
   * Checks the configuration of an ActorSystem that does not exist yet.
   *
   * @throws TroupeConfigurationException if a setting is unknown or wrong
   */
  public static void check(String systemName, Config config) {
    TroupeSettings.from(config, new Address("pekko", systemName));
  }

  /**
   * Starts this node under a name and in a directory that the configuration does not give.
   *
   * @param isGuest whether it will hold nothing
   * @throws IllegalStateException if it runs already
   * @throws TroupeConfigurationException if the directory cannot be used
   */
  public synchronized void run(NodeId self, Path dataDir, boolean isGuest) {
    if (running != null) {
      throw new IllegalStateException("this node runs already, as " + running.self());
    }
    NodeStart start = new NodeStart(system, surroundings, settings, direct, met);
    running = start.run(self, dataDir, isGuest, requests, this::careFor);
    NodeStart.onEnd(system, this::endCallers);
    system
        .scheduler()
        .scheduleWithFixedDelay(
            LOOK_FOR_LATE,
            LOOK_FOR_LATE,
            () -> callers.forEach(Callers::answerLate),
            system.dispatchers().lookup(TroupeDispatcher.IO));
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseBeforeServiceUnbind(),
            "troupe-hand-over",
            () -> handOver(self));
  }

  /** Returns this node's name, if it runs. */
  public synchronized Optional<NodeId> self() {
    return Optional.ofNullable(running).map(RunningNode::self);
  }

  /**
   * Returns a directory below this node's data directory, for what is stored beside its groups.
   *
   * @throws TroupeConfigurationException if this node does not run
   */
  public synchronized Path directory(String name) {
    return running().directory().resolve(name);
  }

  /**
   * Opens the journal, unless it is open.
   *
   * @throws TroupeConfigurationException if this node does not run, or the journal cannot be used
   */
  public synchronized void openJournal() {
    running().journal().plugin();
  }

  /** Returns where a node was last met, as Pekko writes an address; empty if it is not known. */
  public Optional<String> addressOf(NodeId node) {
    return Optional.ofNullable(met.get(node)).map(MetNode::address);
  }

  /**
   * Returns this node's compatibility level, without waiting for the journal to open.
   *
   * @throws TroupeConfigurationException if this node does not run
   */
  public Compatibility compatibility() {
    return running().compatibility();
  }

  public Surroundings surroundings() {
    return surroundings;
  }

  /** Returns whether {@code node} and this one hear each other, or it is this one. */
  public boolean isReachable(NodeId node) {
    MetNode peer = met.get(node);
    RunningNode own = running; // without the lock, which is held while the journal opens
    return peer == null
        ? own != null && own.self().equals(node)
        : peer.isReachable().getAsBoolean();
  }

  /**
   * Starts the replica of a group.
   *
   * @throws TroupeConfigurationException if a setting is missing or wrong
   */
  public <C, Q, R> Group<C, Q, R> start(ReplicatedGroup<C, Q, R> group) {
    return start(group, settings.sectionOf(group.id()));
  }

  /**
   * Starts the replica of a group whose settings come from elsewhere.
   *
   * @throws TroupeConfigurationException if a setting is missing or wrong
   */
  public synchronized <C, Q, R> Group<C, Q, R> start(
      ReplicatedGroup<C, Q, R> group, Config section) {
    RunningNode node = host();
    settings.check(group.id(), section);
    Members configured = TroupeSettings.firstMembersOf(group.id(), section);
    ReplicaSettings replicaSettings = settings.replicaOf(section);
    requireNew(group.id());
    if (!configured.voters().contains(node.self())) {
      LOG.info(
          "group {}: node {} is none of the first members ({}); it calls them until it is made a"
              + " member",
          group.id(),
          node.self(),
          configured);
    }
    return keep(
        node, group, replicaSettings, parts.replica(node, group, configured, replicaSettings));
  }

  /**
   * Returns whether a replica of a group was started here, in this life of the node or an earlier
   * one, and not {@linkplain #deleteReplica deleted}.
   */
  public synchronized boolean hasReplica(GroupId group) {
    return running != null && Files.isDirectory(GroupParts.snapshotsOf(running, group));
  }

  /**
   * Starts a replica of a group that this node has only called until now; handles stay.
   *
   * @return completes when it is started
   * @throws TroupeConfigurationException if a setting is missing or wrong
   * @throws IllegalStateException if the group is not called here
   */
  public synchronized CompletionStage<Done> startReplica(GroupId id, Config section) {
    RunningNode node = host();
    GroupHandle<?, ?, ?> group = known(id);
    settings.check(id, section);
    Members configured = TroupeSettings.firstMembersOf(id, section);
    ReplicaSettings replicaSettings = settings.replicaOf(section);
    GroupParts.Part next = parts.replica(node, group.description(), configured, replicaSettings);
    return end(node, group).thenApply(ended -> begin(node, group, next));
  }

  /**
   * Calls a group from now on, and deletes what a replica of it has stored here; handles stay.
   *
   * @return completes when all is deleted; fails with a {@link MembersChangeException} if there is
   *     a replica here that may be a member
   * @throws TroupeConfigurationException if a setting is missing or wrong
   * @throws IllegalStateException if the group is neither started nor called here
   */
  public synchronized CompletionStage<Done> deleteReplica(GroupId id, Config section) {
    RunningNode node = running();
    GroupHandle<?, ?, ?> group = known(id);
    settings.check(id, section);
    GroupParts.Part next =
        parts.caller(node, group.description(), section, settings.replicaOf(section));
    return group
        .retire(settings.othersOf(id, section, node.self()).members())
        .thenCompose(retired -> end(node, group))
        .thenCompose(
            ended -> {
              begin(node, group, next);
              return node.isGuest()
                  ? CompletableFuture.completedStage(ended)
                  : erase(node, group.description());
            });
  }

  private CompletionStage<Done> erase(RunningNode node, ReplicatedGroup<?, ?, ?> group) {
    CompletableFuture<Done> done = new CompletableFuture<>();
    node.actor().tell(new NodeCommand.Erase(GroupParts.eraser(node, group, done)));
    return done;
  }

  private GroupHandle<?, ?, ?> known(GroupId id) {
    GroupHandle<?, ?, ?> group = groups.get(id);
    if (group == null) {
      throw new IllegalStateException("group " + id + " is not started on this node");
    }
    return group;
  }

  /** Ends the actors of this node's part in a group; its handle can get others. */
  private CompletionStage<Done> end(RunningNode node, GroupHandle<?, ?, ?> group) {
    return group
        .handOver(Optional.empty())
        .thenCompose(
            handedOver -> {
              CompletableFuture<Done> done = new CompletableFuture<>();
              node.actor().tell(new NodeCommand.End(Addressee.group(group.id()), done));
              return done;
            })
        .thenApply(
            done -> {
              group.replaced();
              return done;
            });
  }

  /**
   * Makes a handle on a group that has its replicas on other nodes.
   *
   * @throws TroupeConfigurationException if a setting is missing or wrong
   */
  public <C, Q, R> Group<C, Q, R> call(ReplicatedGroup<C, Q, R> group) {
    return call(group, settings.sectionOf(group.id()));
  }

  /**
   * Makes a handle on a group whose settings come from elsewhere, and its replicas are on other
   * nodes.
   *
   * @throws TroupeConfigurationException if a setting is missing or wrong
   */
  public synchronized <C, Q, R> Group<C, Q, R> call(
      ReplicatedGroup<C, Q, R> group, Config section) {
    RunningNode node = running();
    settings.check(group.id(), section);
    ReplicaSettings replicaSettings = settings.replicaOf(section);
    requireNew(group.id());
    return keep(node, group, replicaSettings, parts.caller(node, group, section, replicaSettings));
  }

  /** Returns all groups that were started or called here, sorted by name. */
  public synchronized List<Group<?, ?, ?>> groups() {
    return groups.values().stream()
        .<Group<?, ?, ?>>map(group -> group)
        .sorted(Comparator.comparing(group -> group.id().value()))
        .toList();
  }

  /**
   * Ends this node's part in a group.
   *
   * @throws IllegalStateException if it is not started or called here
   */
  public synchronized CompletionStage<Done> close(GroupId id) {
    GroupHandle<?, ?, ?> group = known(id);
    return end(running(), group)
        .thenApply(
            done -> {
              closed(group);
              return done;
            });
  }

  private synchronized void closed(GroupHandle<?, ?, ?> group) {
    groups.remove(group.id(), group);
    callers.remove(group.callers());
    group.callers().end("the group was closed on this node");
  }

  private void requireNew(GroupId group) {
    if (groups.containsKey(group)) {
      throw new IllegalStateException("group " + group + " is already started on this node");
    }
  }

  private <C, Q, R> Group<C, Q, R> keep(
      RunningNode node,
      ReplicatedGroup<C, Q, R> group,
      ReplicaSettings replicaSettings,
      GroupParts.Part part) {
    GroupHandle<C, Q, R> handle = new GroupHandle<>(group, replicaSettings, requests, surroundings);
    groups.put(group.id(), handle);
    careFor(handle.callers());
    begin(node, handle, part);
    return handle;
  }

  private Done begin(RunningNode node, GroupHandle<?, ?, ?> handle, GroupParts.Part part) {
    Addressee id = Addressee.group(handle.id());
    node.actor()
        .tell(
            new NodeCommand.Start(
                id,
                (gateway, keeper) -> List.of(handle.part(part.behavior(handle, gateway, keeper)))));
    return Done.getInstance();
  }

  /**
   * Starts the roles of a decision.
   *
   * @throws TroupeConfigurationException if a setting is missing or wrong
   */
  public synchronized <V> Synod<V> synod(SynodSpec<V> synod) {
    return host().paxos().synod(synod);
  }

  /**
   * Starts the roles of replicated registers.
   *
   * @throws TroupeConfigurationException if a setting is missing or wrong
   */
  public synchronized <S> ReplicatedRegister<S> register(RegisterSpec<S> register) {
    return host().paxos().register(register);
  }

  private RunningNode running() {
    if (running == null) {
      throw new TroupeConfigurationException(
          "troupe.node-id is not set: give each node a name of its own that never changes, e.g."
              + " troupe.node-id = node-1");
    }
    return running;
  }

  /** This node, if others may rely on what it keeps. */
  private RunningNode host() {
    RunningNode node = running();
    if (node.isGuest()) {
      throw new TroupeConfigurationException(
          "node "
              + node.self()
              + " runs as a guest, which keeps nothing: it can call groups; to take part, start it"
              + " with Troupe.run or a troupe.node-id");
    }
    return node;
  }

  /** Has callers answered whom the actors do not answer. */
  private void careFor(Callers<?, ?> some) {
    callers.add(some);
    if (hasEnded) {
      endCallers();
    }
  }

  private void endCallers() {
    hasEnded = true;
    callers.forEach(some -> some.end("the ActorSystem has ended"));
  }

  /** The node leaves: passes on whatever it leads. */
  private synchronized CompletionStage<Done> handOver(NodeId self) {
    return HandOverQueue.run(system, self, List.copyOf(groups.values()));
  }
}

package io.troupe.actors.internal.node;

import com.typesafe.config.Config;
import io.troupe.actors.Group;
import io.troupe.actors.RegisterSpec;
import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.ReplicatedRegister;
import io.troupe.actors.Synod;
import io.troupe.actors.SynodSpec;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.internal.common.ByteBudget;
import io.troupe.actors.internal.common.TroupeDispatcher;
import io.troupe.actors.internal.group.FramePacer;
import io.troupe.actors.internal.pekko.NodeContract;
import io.troupe.actors.internal.transport.BulkRoad;
import io.troupe.actors.internal.transport.MetNode;
import io.troupe.actors.internal.transport.calls.ChunkedCalls;
import io.troupe.actors.internal.transport.direct.DirectPort;
import io.troupe.actors.internal.transport.direct.DirectSettings;
import io.troupe.actors.internal.wire.Addressee;
import io.troupe.actors.spi.BulkCalls;
import io.troupe.actors.spi.Compatibility;
import io.troupe.actors.spi.Connections;
import io.troupe.actors.spi.Contact;
import io.troupe.actors.spi.CopyProgress;
import io.troupe.actors.spi.Duplicate;
import io.troupe.actors.spi.GroupOptions;
import io.troupe.actors.spi.HostedGroup;
import io.troupe.actors.spi.LogRoom;
import io.troupe.actors.spi.OldCopies;
import io.troupe.actors.spi.Pace;
import io.troupe.actors.spi.PeerFilter;
import io.troupe.actors.spi.PeerLink;
import io.troupe.actors.spi.RealTime;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.actors.spi.Surroundings;
import io.troupe.actors.spi.SurroundingsSetup;
import io.troupe.actors.spi.TlsPorts;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.Scheduler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.concurrent.ExecutionContextExecutor;

/**
 * Troupe in one ActorSystem, behind {@link io.troupe.actors.Troupe}: checks the settings, starts
 * the node, and passes requests to start something on to {@link LocalGroups} and {@link
 * PaxosStart}. Thread-safe.
 */
public final class Node implements ReplicaHost, Extension {
  private static final Logger LOG = LoggerFactory.getLogger(Node.class);

  /** {@link ReplicaHost#get} finds this field and this class by their names. */
  public static final ExtensionId<Node> ID =
      new ExtensionId<>() {
        @Override
        public Node createExtension(ActorSystem<?> system) {
          return new Node(system);
        }
      };

  private final ActorSystem<?> system;
  private final Surroundings surroundings;
  private final Scheduler scheduler;
  private final Pace pace;
  private final TroupeSettings settings;
  private final GroupSettingsReader groupSettings;
  private final @Nullable DirectSettings direct;
  private final Map<NodeId, MetNode> met = new ConcurrentHashMap<>();
  private final PendingRequests pending = new PendingRequests();
  private final ByteBudget requests;
  private final BulkRoad bulk;
  private final BulkCalls bulkCalls;
  private final GroupActors actors;
  private final LocalGroups groups;

  /** Thousands of groups may have the same voters. */
  private final AtomicBoolean hasWarnedOfVoters = new AtomicBoolean();

  private volatile PeerFilter filter = PeerFilter.NONE;
  private volatile @Nullable RunningNode running;

  private Node(ActorSystem<?> system) {
    NodeContract.check(system.classicSystem());
    this.system = system;
    Optional<SurroundingsSetup> others = system.settings().setup().get(SurroundingsSetup.class);
    this.surroundings =
        others.map(setup -> setup.of(system)).orElseGet(() -> new ThisMachine(system));
    this.settings =
        TroupeSettings.from(
            system.settings().config(),
            surroundings.address(),
            system.dynamicAccess().classLoader());
    this.requests = new ByteBudget(settings.budget().requestBytes());
    this.groupSettings = new GroupSettingsReader(settings);
    this.scheduler = RealTime.schedulerOf(system);
    ExecutionContextExecutor consensus = system.dispatchers().lookup(TroupeDispatcher.SELECTOR);
    List<Executor> ofCallers =
        List.of(
            system.executionContext(),
            consensus,
            system.dispatchers().lookup(TroupeDispatcher.DISK_MACHINES));
    this.pace = Pace.of(surroundings, scheduler, consensus, ofCallers);
    this.bulk = new BulkRoad(settings.budget().heap(), surroundings::nanoTime);
    this.bulkCalls = newBulkCalls();
    FramePacer.Timer timer =
        others.isPresent()
            ? (delay, task) -> scheduler.scheduleOnce(delay, task, consensus)
            : new PreciseTimer(system, consensus);
    this.actors = new GroupActors(settings, surroundings, scheduler, timer, bulk);
    this.groups = new LocalGroups(actors, surroundings, requests, pending);
    this.direct = others.isPresent() ? null : settings.direct().orElse(null);
    settings.modules().forEach(module -> module.attach(system, this));
    settings.nodeId().ifPresent(self -> run(self, configuredDirectory()));
  }

  private BulkCalls newBulkCalls() {
    ExecutionContextExecutor io = system.dispatchers().lookup(TroupeDispatcher.IO);
    return new ChunkedCalls(
        new ChunkedCalls.Setup(
            bulk,
            this::isReachable,
            surroundings::nanoTime,
            (delay, tick) -> {
              try {
                scheduler.scheduleOnce(delay, tick, io);
              } catch (IllegalStateException systemHasEnded) {
                LOG.debug("bulk calls get no timeout any more", systemHasEnded);
              }
            },
            io,
            surroundings.currentTimeMillis() << 20,
            settings.budget().bulkCallBytes()));
  }

  /**
   * Returns the node of {@code system}, and starts it if need be.
   *
   * @throws TroupeConfigurationException if a setting is unknown or wrong
   */
  public static Node get(ActorSystem<?> system) {
    return ID.apply(system);
  }

  /**
   * Checks the configuration of an ActorSystem that does not exist yet.
   *
   * @throws TroupeConfigurationException if a setting is unknown or wrong
   */
  public static void check(String systemName, Config config) {
    NodeContract.checkVersion();
    // An ActorSystem that this thread makes takes the same class loader.
    ClassLoader loader =
        Objects.requireNonNullElse(
            Thread.currentThread().getContextClassLoader(), Node.class.getClassLoader());
    TroupeSettings settings = TroupeSettings.from(config, new Address("pekko", systemName), loader);
    if (settings.nodeId().isPresent()) {
      settings.dataDir().require();
      settings.checkNode();
    }
  }

  @Override
  public Path configuredDirectory() {
    return settings.dataDir().require();
  }

  @Override
  public void run(NodeId self, Path dataDir) {
    settings.checkNode();
    startNode(self, dataDir, /* isGuest= */ false);
  }

  @Override
  public void runAsGuest(NodeId self, Path dataDir) {
    settings.checkNode();
    startNode(self, dataDir, /* isGuest= */ true);
  }

  private synchronized void startNode(NodeId self, Path dataDir, boolean isGuest) {
    if (running != null) {
      throw new IllegalStateException("this node is already running, as " + running.self());
    }
    BudgetSettings.warnOfOversized(system.settings().config());
    NodeStart start = new NodeStart(system, surroundings, settings, direct, bulk, met);
    running = start.run(self, dataDir, isGuest, filter, requests, pending::register);
    pending.watch(system);
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseBeforeServiceUnbind(),
            "troupe-hand-over",
            () -> HandOverQueue.run(system, self, groups.all()));
  }

  @Override
  public synchronized Optional<NodeId> self() {
    return Optional.ofNullable(running).map(RunningNode::self);
  }

  @Override
  public Path directory(String name) {
    return running().directory().resolve(name);
  }

  @Override
  public UUID directoryId() {
    return running().directory().id();
  }

  @Override
  public boolean awaitsInit() {
    return running().beginPermit().isAwaited();
  }

  @Override
  public Optional<String> notBegun() {
    return running().beginPermit().waiting().map(Addressee::toString);
  }

  @Override
  public CompletionStage<Done> init() {
    BeginPermit permit = host().beginPermit();
    return CompletableFuture.runAsync(
            permit::give, system.dispatchers().lookup(TroupeDispatcher.IO))
        .thenApply(_ -> Done.getInstance());
  }

  @Override
  public Optional<CopyProgress> copyProgress() {
    return actors.copyProgress();
  }

  @Override
  public void setLogRoom(LogRoom room) {
    actors.setLogRoom(room);
  }

  @Override
  public void openJournal() {
    running().journal().plugin();
  }

  @Override
  public void onSync(LongConsumer listener) {
    running().journal().onSync(listener);
  }

  @Override
  public CompletionStage<Void> scrubJournal() {
    return running().journal().scrub();
  }

  @Override
  public Optional<String> addressOf(NodeId node) {
    return Optional.ofNullable(met.get(node)).map(MetNode::address);
  }

  @Override
  public Optional<PeerLink> linkTo(NodeId node) {
    MetNode peer = met.get(node);
    return peer == null ? Optional.empty() : Optional.of(peer.useLink());
  }

  @Override
  public long supportFor(NodeId node) {
    return running().support().given(node, surroundings.nanoTime());
  }

  @Override
  public void onDirectFrame(Consumer<byte[]> receiver) {
    running().direct().ifPresent(port -> port.receiveFrames(receiver));
  }

  @Override
  public BulkCalls bulkCalls() {
    return bulkCalls;
  }

  @Override
  public void filterPeers(PeerFilter filter) {
    this.filter = filter;
  }

  @Override
  public void lookFor(Address address) {
    running().actor().tell(new NodeCommand.Found(address.toString()));
  }

  @Override
  public Map<NodeId, String> reachablePeers() {
    return met.entrySet().stream()
        .filter(peer -> peer.getValue().isReachable().getAsBoolean())
        .collect(
            Collectors.toMap(Map.Entry::getKey, peer -> peer.getValue().address(), (a, b) -> b));
  }

  @Override
  public Compatibility compatibility() {
    return running().compatibility();
  }

  @Override
  public OldCopies oldCopies() {
    return running().staleDisks();
  }

  @Override
  public Scheduler scheduler() {
    return scheduler;
  }

  @Override
  public Pace pace() {
    return pace;
  }

  @Override
  public Surroundings surroundings() {
    return surroundings;
  }

  @Override
  public boolean isReachable(NodeId node) {
    MetNode peer = met.get(node);
    RunningNode own = running;
    return peer == null
        ? own != null && own.self().equals(node)
        : peer.isReachable().getAsBoolean();
  }

  @Override
  public Contact contactWith(NodeId node) {
    MetNode peer = met.get(node);
    if (peer == null) {
      return isReachable(node) ? Contact.REACHABLE : Contact.SILENT;
    }
    return peer.contact();
  }

  @Override
  public Connections connections() {
    RunningNode node = running();
    return new Connections(
        met.values().stream().flatMap(peer -> peer.blockedPort().stream()).toList(),
        node.direct().map(DirectPort::failedHandshakes).orElse(Map.of()),
        TlsPorts.get(system).states());
  }

  @Override
  public List<Duplicate> duplicates() {
    return running().duplicates().others();
  }

  @Override
  public Optional<Duplicate> asDuplicate() {
    return running().duplicates().own();
  }

  @Override
  public void tell(NodeId node, String path, Object message) {
    MetNode peer = met.get(node);
    if (peer != null && !peer.tellDirectly(path, message)) {
      surroundings.actorAt(peer.address(), path).accept(message);
    }
  }

  /** Starts the replica of a group with its section of the configuration. */
  public <C, Q, R> Group<C, Q, R> start(ReplicatedGroup<C, Q, R> group) {
    return start(group, groupSettings.sectionOf(group.id()));
  }

  /** Starts the replica of a group with a section that the caller gives. */
  public <C, Q, R> Group<C, Q, R> start(ReplicatedGroup<C, Q, R> group, Config section) {
    RunningNode node = host();
    GroupSettings read = groupSettings.read(group.id(), section);
    if (surroundings.address().hasGlobalScope()) {
      DoubtfulSettings.ofVoters(group.id(), read.voters(), node.self())
          .filter(warning -> !hasReplica(group.id()) && !hasWarnedOfVoters.getAndSet(true))
          .ifPresent(LOG::warn);
    }
    return groups.start(node, group, read, node.beginPermit().of(Addressee.group(group.id())));
  }

  @Override
  public <C, Q, R> HostedGroup<C, Q, R> start(
      ReplicatedGroup<C, Q, R> group, GroupOptions options, List<NodeId> firstVoters) {
    return groups.start(host(), group, groupSettings.of(options, firstVoters));
  }

  @Override
  public <C, Q, R> HostedGroup<C, Q, R> resume(
      ReplicatedGroup<C, Q, R> group, GroupOptions options, List<NodeId> firstVoters) {
    return groups.start(host(), group, groupSettings.begun(options, firstVoters));
  }

  @Override
  public <C, Q, R> HostedGroup<C, Q, R> join(
      ReplicatedGroup<C, Q, R> group, GroupOptions options, List<NodeId> members) {
    RunningNode node = host();
    return groups.start(node, group, groupSettings.joining(options, members, node.self()));
  }

  /** Calls a group with its section of the configuration. */
  public <C, Q, R> Group<C, Q, R> call(ReplicatedGroup<C, Q, R> group) {
    return call(group, groupSettings.sectionOf(group.id()));
  }

  /** Calls a group with a section that the caller gives. */
  public <C, Q, R> Group<C, Q, R> call(ReplicatedGroup<C, Q, R> group, Config section) {
    return groups.call(running(), group, groupSettings.read(group.id(), section));
  }

  @Override
  public <C, Q, R> HostedGroup<C, Q, R> call(
      ReplicatedGroup<C, Q, R> group, GroupOptions options, List<NodeId> members) {
    return groups.call(running(), group, groupSettings.of(options, members));
  }

  @Override
  public boolean hasReplica(GroupId group) {
    RunningNode node = running;
    return node != null && groups.hasReplica(node, group);
  }

  @Override
  public CompletionStage<Done> addReplica(
      GroupId group, GroupOptions options, List<NodeId> members) {
    RunningNode node = host();
    return groups.addReplica(node, group, groupSettings.joining(options, members, node.self()));
  }

  @Override
  public CompletionStage<Done> beginReplica(
      GroupId group, GroupOptions options, List<NodeId> firstVoters) {
    return groups.addReplica(host(), group, groupSettings.of(options, firstVoters));
  }

  @Override
  public CompletionStage<Done> stopReplica(
      GroupId group, GroupOptions options, List<NodeId> members) {
    return groups.stopReplica(running(), group, groupSettings.of(options, members));
  }

  @Override
  public CompletionStage<Done> deleteReplica(
      GroupId group, GroupOptions options, List<NodeId> members) {
    return groups.deleteReplica(running(), group, groupSettings.of(options, members));
  }

  /** Returns all groups that were started or called here, sorted by name. */
  public List<Group<?, ?, ?>> groups() {
    return List.copyOf(groups.all());
  }

  @Override
  public List<HostedGroup<?, ?, ?>> groupsWithReplica() {
    return List.copyOf(groups.withReplica());
  }

  /** Stops a group on this node. */
  public CompletionStage<Done> close(GroupId group) {
    RunningNode node = running;
    if (node == null) {
      throw new IllegalStateException("group " + group + " is not started on this node");
    }
    return groups.close(node, group);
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

  /** Returns this node, unless it is a guest, which must not store what others rely on. */
  private RunningNode host() {
    RunningNode node = running();
    if (node.isGuest()) {
      throw new TroupeConfigurationException(
          "node "
              + node.self()
              + " runs as a guest, which keeps nothing: it can call groups; to store replicas, give"
              + " it a troupe.node-id");
    }
    return node;
  }
}

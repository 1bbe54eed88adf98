package io.troupe.sharding.internal.cluster.bootstrap;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.cluster.bootstrap.PekkoAccess.Mark;
import io.troupe.sharding.internal.cluster.bootstrap.PekkoAccess.Membership;
import io.troupe.sharding.internal.cluster.health.Notes;
import io.troupe.sharding.internal.cluster.ring.LocalNode;
import io.troupe.sharding.internal.cluster.ring.RingClient;
import io.troupe.sharding.internal.cluster.ring.RingEvent;
import io.troupe.sharding.internal.cluster.ring.RingFile;
import io.troupe.sharding.internal.proto.restore.LoadStatus;
import io.troupe.sharding.internal.proto.ring.RingState;
import io.troupe.sharding.ring.Finding;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.jspecify.annotations.Nullable;

/**
 * The bootstrap of this node: it gathers the {@link Facts}, and passes the inputs to the {@link
 * BootstrapActor}. It exists before Troupe starts, as a node must know its store before it meets a
 * peer or joins a Pekko Cluster. Thread-safe.
 */
public final class LocalBootstrap implements Extension {
  private static final AbstractExtensionId<LocalBootstrap> ID =
      new AbstractExtensionId<>() {
        @Override
        public LocalBootstrap createExtension(ExtendedActorSystem system) {
          return new LocalBootstrap(system);
        }
      };

  private final PekkoAccess pekko;
  private final BootstrapSettings settings;
  private final ForeignNodeFilter foreignNodes;
  private final NodeActions actions;
  private final ActorRef actor;

  /** The state in this node's data directory at its start. */
  private volatile RingState stored;

  private volatile RingEvent.@Nullable Status ring;
  private volatile ClusterFormation.@Nullable Listed contactPoints;
  private volatile @Nullable String discovery;
  private volatile boolean holdsSeedNodes;
  private volatile List<String> waitsFor = List.of();
  private volatile Bootstrap.State state = Bootstrap.State.STARTING;

  private LocalBootstrap(ExtendedActorSystem system) {
    Answers answers = new Answers();
    RemotingAccess remoting = new RemotingAccess(system, answers);
    this.pekko =
        system
            .settings()
            .setup()
            .get(PekkoAccess.Replacement.class)
            .map(setup -> setup.access.apply(answers))
            .orElse(remoting);
    Config config = system.settings().config();
    this.settings = settingsOf(config, pekko.address(), pekko.hasCluster());
    this.stored =
        lenient(() -> fileOf(config, pekko.address()).read())
            .orElse(RingState.getDefaultInstance());
    this.foreignNodes = ForeignNodeFilter.of(settings, () -> pekko.show(Mark.RESTORED));
    // A restored store must show its mark before this node is a member.
    foreignNodes.onState(stored);
    if (foreignNodes.isRestored()) {
      pekko.show(Mark.RESTORED);
    }
    this.actions = new NodeActions(system, pekko, foreignNodes, this::tell);
    Bootstrap machine = new Bootstrap(settings, foreignNodes, actions);
    this.actor =
        system.systemActorOf(
            BootstrapActor.props(machine, this::facts, this::afterStep), "troupe-bootstrap");
    remoting.start();
  }

  public static LocalBootstrap get(ActorSystem system) {
    return ID.get(system);
  }

  /** The start of the store reports what is wrong with the settings or the directory. */
  private static <T> Optional<T> lenient(Supplier<T> read) {
    try {
      return Optional.of(read.get());
    } catch (TroupeConfigurationException | IllegalArgumentException | ConfigException wrong) {
      return Optional.empty();
    }
  }

  private static BootstrapSettings settingsOf(Config config, Address address, boolean hasCluster) {
    return lenient(() -> BootstrapSettings.read(config, address, hasCluster))
        .orElse(BootstrapSettings.UNUSABLE);
  }

  private static RingFile fileOf(Config config, Address address) {
    if (!address.hasGlobalScope()) {
      throw new IllegalArgumentException("a node without a network meets no other node");
    }
    return RingFile.in(LocalNode.directory(config, address));
  }

  /** Returns whether Troupe starts with the ActorSystem, and not when the application says so. */
  public static boolean startsEarly(Config config) {
    return BootstrapSettings.startsTroupe(config);
  }

  /**
   * Returns whether Pekko must not join the seed nodes by itself. A node that is its own only seed
   * node is left to Pekko, however often the list names it. Reads no file.
   */
  public static boolean takesOverJoin(Config config, Address self) {
    BootstrapSettings settings = settingsOf(config, self, true);
    return !settings.otherSeeds().isEmpty()
        && (settings.mayHaveLostDisk()
            || lenient(() -> fileOf(config, self).exists()).orElse(false));
  }

  /** Called if Pekko's own attempt to join the seed nodes does nothing. */
  public void holdSeedNodes() {
    holdsSeedNodes = true;
  }

  /**
   * Called again and again while Cluster Bootstrap runs.
   *
   * @param others the addresses of the other contact points that answer
   * @param isComplete whether all contact points answer
   */
  public void setContactPoints(Collection<Address> others, boolean isComplete) {
    Set<String> addresses = others.stream().map(Address::toString).collect(Collectors.toSet());
    contactPoints = new ClusterFormation.Listed(addresses, isComplete);
    addresses.forEach(actions::lookFor);
  }

  /** Takes what the discovery of Cluster Bootstrap has found, as a sentence for an operator. */
  public void setDiscovery(String found) {
    discovery = settings.seeds().isEmpty() ? found : null;
  }

  /**
   * Called when Troupe starts, before the node meets peers.
   *
   * @param startStore starts the store, unless it runs; may block
   */
  public void attach(ReplicaHost host, Runnable startStore) {
    if (stored.hasFounding()) {
      pekko.show(Mark.FOUNDED);
    }
    foreignNodes.connect(
        host::isReachable, host.surroundings()::nanoTime, host.surroundings()::currentTimeMillis);
    host.filterPeers(foreignNodes);
    actions.setHost(host, startStore);
  }

  /**
   * Called when the store starts. Returns the listener for the ring's coordinator.
   *
   * @param run the random id of this run of the node
   * @param statusOfShard asks a shard whether it was restored; empty before the shards are placed
   */
  public Consumer<RingEvent> follow(
      RingClient client,
      long run,
      Notes notes,
      IntFunction<Optional<CompletionStage<LoadStatus>>> statusOfShard) {
    stored = client.storedState();
    actions.setStore(new NodeActions.Store(client, run, notes, statusOfShard));
    foreignNodes.onEvidence(
        (by, store) -> tell((it, now) -> it.identity().onEvidence(now, by, store)));
    notes.listen(
        NodeActions.TOPIC,
        (sender, text) ->
            NodeActions.decode(text).ifPresent(note -> tell((it, now) -> it.onNote(sender, note))));
    return this::onRingEvent;
  }

  private void onRingEvent(RingEvent event) {
    switch (event) {
      case RingEvent.Status next -> {
        RingEvent.Status before = ring;
        ring = next;
        boolean hasOtherLeader = before == null || !before.leader().equals(next.leader());
        tell((it, now) -> it.onRing(hasOtherLeader));
      }
      case RingEvent.StoreOfPeer told ->
          tell((it, now) -> it.identity().onAnswer(now, told.peer(), told.store()));
      case RingEvent.OtherStore other ->
          tell((it, now) -> it.identity().onOtherStore(now, other.state()));
      default -> tell((it, now) -> it.onTick());
    }
  }

  private void tell(BiConsumer<Bootstrap, Facts> input) {
    actor.tell(new BootstrapActor.Input(input), ActorRef.noSender());
  }

  private Facts facts() {
    Optional<ReplicaHost> host = actions.running();
    Optional<RingEvent.Status> status = Optional.ofNullable(ring);
    Optional<Facts.Node> node = actions.store().map(store -> nodeOf(store, status));
    List<String> ofFounders =
        node.stream()
            .flatMap(it -> it.settings().nodes().stream())
            .flatMap(founder -> host.flatMap(it -> it.addressOf(founder)).stream())
            .toList();
    return new Facts(
        host.map(it -> Instant.ofEpochMilli(it.surroundings().currentTimeMillis()))
            .orElseGet(Instant::now),
        status.map(RingEvent.Status::state).filter(it -> it.getVersion() > 0).orElse(stored),
        node,
        new Facts.Gateway(
            actions.hasHost(), host.map(ReplicaHost::reachablePeers).orElse(Map.of()), ofFounders),
        new Facts.Pekko(
            pekko.isOutside(),
            pekko.members(),
            Optional.ofNullable(contactPoints),
            Optional.ofNullable(discovery),
            holdsSeedNodes));
  }

  private static Facts.Node nodeOf(NodeActions.Store store, Optional<RingEvent.Status> status) {
    LocalNode.Joined self = store.client().self();
    return new Facts.Node(
        self,
        store.run(),
        store.client().settings(),
        status.filter(RingEvent.Status::isCurrent).isPresent(),
        status.flatMap(RingEvent.Status::leader).equals(Optional.of(self.node())));
  }

  private void afterStep(Bootstrap machine) {
    waitsFor = machine.waitsFor().stream().toList();
    state = machine.state();
  }

  public ForeignNodeFilter foreignNodes() {
    return foreignNodes;
  }

  /** Returns what this node waits for, and what an operator can do; nothing if it does not wait. */
  public List<String> waitsFor() {
    return waitsFor;
  }

  /** Returns the findings about other stores, and about a node that finds no Pekko Cluster. */
  public List<Finding> problems() {
    Stream<Finding> outside =
        waitsFor.stream()
            .filter(any -> state == Bootstrap.State.JOINING_CLUSTER)
            .map(reason -> FindingCode.CLUSTER_NOT_JOINED.of(reason, ""));
    return Stream.concat(foreignNodes.problems().stream(), outside).toList();
  }

  /** Returns whether this node ends because it has founded a second store. */
  public boolean isSecondStore() {
    return actions.hasFoundSecondStore();
  }

  /** Returns whether this node has no store, and begins one only by {@link #begin}. */
  public boolean awaitsCommand() {
    return actions.store().filter(it -> it.client().settings().rule().isByCommand()).isPresent()
        && !facts().store().hasFounding();
  }

  /** Returns whether this node has looked for a store, and now only waits for a command. */
  public boolean isIdle() {
    return state == Bootstrap.State.AWAITING_COMMAND;
  }

  /**
   * Begins a store, if no node has one and all founders wait for this. Call it once the store has
   * started on this node. The result is done when the ring group has placed the shards.
   *
   * @param isForRestore whether the store stays closed until a backup is restored
   */
  public CompletionStage<AdminResult<Done>> begin(boolean isForRestore) {
    long id = actions.running().orElseThrow().surroundings().newRandom().nextLong() | 1;
    BeginCommand command = new BeginCommand(id, isForRestore, new CompletableFuture<>());
    tell((it, now) -> it.onCommand(command));
    return command.result();
  }

  private final class Answers implements PekkoAccess.Listener {
    @Override
    public void onClusterStarted() {
      actor.tell(new BootstrapActor.Round(), ActorRef.noSender());
    }

    @Override
    public void onMembership(String address, long round, Membership membership) {
      tell((it, now) -> it.join().onMembership(now, address, round, membership));
    }

    @Override
    public void onMark(String address, Mark mark, long tick, boolean isFound) {
      tell((it, now) -> it.onMark(address, mark, tick, isFound));
    }

    @Override
    public void onIntroduction(String address) {
      actions.lookFor(address);
    }

    @Override
    public void onQuarantinedBy(String address) {
      tell((it, _) -> it.onQuarantinedBy(address));
    }
  }
}

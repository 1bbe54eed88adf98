package io.troupe.actors.internal.node;

import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.internal.common.ByteBudget;
import io.troupe.actors.internal.common.Callers;
import io.troupe.actors.internal.common.DebuggedClock;
import io.troupe.actors.internal.common.TroupeDispatcher;
import io.troupe.actors.internal.group.replica.ReplicaIncarnations;
import io.troupe.actors.internal.pekko.ArteryShutdown;
import io.troupe.actors.internal.pekko.ArteryStreams;
import io.troupe.actors.internal.pekko.SerializationCheck;
import io.troupe.actors.internal.transport.ArteryReconnection;
import io.troupe.actors.internal.transport.BulkRoad;
import io.troupe.actors.internal.transport.Duplicates;
import io.troupe.actors.internal.transport.GatewaySetup;
import io.troupe.actors.internal.transport.Identity;
import io.troupe.actors.internal.transport.MetNode;
import io.troupe.actors.internal.transport.NodeLevel;
import io.troupe.actors.internal.transport.OlderNodeProbe;
import io.troupe.actors.internal.transport.PeerFile;
import io.troupe.actors.internal.transport.direct.DirectPort;
import io.troupe.actors.internal.transport.direct.DirectSettings;
import io.troupe.actors.internal.transport.direct.OwnCertificate;
import io.troupe.actors.internal.transport.direct.TlsCheck;
import io.troupe.actors.internal.transport.history.StaleDiskDetector;
import io.troupe.actors.spi.Compatibility;
import io.troupe.actors.spi.NodeKind;
import io.troupe.actors.spi.NodeModule;
import io.troupe.actors.spi.PeerFilter;
import io.troupe.actors.spi.Surroundings;
import io.troupe.persistence.DataDirectory;
import io.troupe.persistence.DataDirectoryException;
import io.troupe.persistence.DirectoryAnchor;
import io.troupe.persistence.DurableFile;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.support.SupportTable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts this node: opens its data directory, and begins to talk to other nodes. */
final class NodeStart {
  private static final Logger LOG = LoggerFactory.getLogger(NodeStart.class);
  static final String INCARNATION = "incarnation";
  private static final String PEERS = "peers";

  /**
   * If the clock was set back, a run skips so many numbers, which the {@link ReplicaIncarnations}
   * of the last run may have used. A restart takes about as many milliseconds, so the clock catches
   * up.
   */
  private static final long STARTS_OF_A_REPLICA = 1_000;

  private final ActorSystem<?> system;
  private final Surroundings surroundings;
  private final TroupeSettings settings;
  private final @Nullable DirectSettings direct;
  private final BulkRoad bulk;
  private final Map<NodeId, MetNode> met;

  /**
   * @param met gets the other nodes that the gateway meets
   */
  NodeStart(
      ActorSystem<?> system,
      Surroundings surroundings,
      TroupeSettings settings,
      @Nullable DirectSettings direct,
      BulkRoad bulk,
      Map<NodeId, MetNode> met) {
    this.system = system;
    this.surroundings = surroundings;
    this.settings = settings;
    this.direct = direct;
    this.bulk = bulk;
    this.met = met;
  }

  /**
   * Starts the node.
   *
   * @param careFor gets callers of whom the actors may not answer all
   * @throws TroupeConfigurationException if the directory cannot be used
   */
  RunningNode run(
      NodeId self,
      Path dataDir,
      boolean isGuest,
      PeerFilter filter,
      ByteBudget requests,
      Consumer<Callers<?, ?>> careFor) {
    SerializationCheck.exemptTroupe(system);
    NodeKind kind = NodeKind.of(settings.config());
    LOG.info(
        "Node {} has the defaults of a {}, as {}",
        self,
        kind.isServer() ? "server" : "laptop",
        kind.reason());
    settings.warnings().forEach(LOG::warn);
    settings.dataDir().doubt().ifPresent(LOG::warn);
    if (surroundings.address().hasGlobalScope()) {
      TlsCheck.run(system);
      Duration electionTimeout = Duration.ofNanos(settings.replica().raft().electionTimeoutNanos());
      ArteryReconnection.problem(system.settings().config(), electionTimeout).ifPresent(LOG::warn);
    }
    settings.fileAccess().prepare(dataDir);
    DataDirectory directory = openDataDirectory(self, dataDir);
    // Before the system counts as terminated: whoever waits for that may start the node again.
    onEnd(system, directory::close);
    SecurityNotice.of(
            system.settings().config(),
            settings.modules(),
            settings.fileAccess().problem(directory.path()))
        .ifPresent(LOG::warn);
    boolean hasRun = Files.exists(directory.resolve(INCARNATION));
    // A node that ran before may have older clients, which greet it only after some seek intervals.
    Duration delay =
        hasRun
            ? settings.gateway().seekInterval().multipliedBy(OlderNodeProbe.ROUNDS)
            : Duration.ZERO;
    NodeLevel level =
        new NodeLevel(self, directory, settings.maxLevel(), met, surroundings::nanoTime, delay);
    ActorRef<NodeCommand> root = null;
    BeginPermit beginPermit;
    long incarnation;
    LeaseFile leaseFile;
    StaleDiskDetector staleDisks;
    try {
      if (hasRun && level.level() < Compatibility.OLDEST && system.address().hasGlobalScope()) {
        // A running node with this id would give way to an earlier start than its own.
        long ofProbe = Math.max(lastIncarnation(directory), surroundings.currentTimeMillis());
        Identity prober = new Identity(system.name(), self, directory.id(), isGuest, ofProbe);
        root = refuseBesideOlderNodes(prober, directory, level, filter);
      }
      beginPermit =
          BeginPermit.open(directory, !hasRun, settings.waitsForCommand(), surroundings::nanoTime);
      level.store(Compatibility.OLDEST);
      for (NodeModule module : settings.modules()) {
        module.prepare(settings.config(), directory.path());
      }
      incarnation = nextIncarnation(directory);
      staleDisks = openStaleDiskDetector(self, directory, incarnation);
      leaseFile =
          new LeaseFile(directory, settings.gateway().timing().lease(), surroundings::nanoTime);
    } catch (IOException unreadable) {
      directory.close();
      throw new TroupeConfigurationException(
          "troupe.data-dir: a file cannot be read or written: " + unreadable, unreadable);
    }
    if (surroundings instanceof ThisMachine) {
      DebuggedClock.ofThisJvm().ifPresent(clock -> use(clock, directory.id(), incarnation));
    }
    Optional<DirectPort> port = Optional.ofNullable(direct).map(here -> openPort(here, directory));
    onEnd(system, leaseFile::close);
    if (!isGuest) {
      anchor(dataDir);
    }
    Optional<PeerFile> peerFile = port.map(open -> openPeerFile(directory));
    Optional<ArteryStreams> artery =
        surroundings instanceof ThisMachine machine ? machine.artery() : Optional.empty();
    SupportTable support =
        new SupportTable(leaseFile.earlierLease().toNanos(), incarnation, surroundings.nanoTime());
    Duplicates duplicates = new Duplicates(surroundings::nanoTime);
    NodeActor.GatewayPlan gateway =
        onDuplicate ->
            new GatewaySetup(
                new Identity(system.name(), self, directory.id(), isGuest, incarnation),
                settings.gateway(),
                surroundings,
                port,
                bulk,
                peerFile,
                artery,
                support,
                met,
                level,
                filter,
                staleDisks,
                duplicates,
                onDuplicate);
    ActorRef<NodeCommand> actor = runRoot(root, gateway);
    NodeJournal journal = new NodeJournal(settings, directory);
    onEnd(system, journal::close);
    PaxosStart paxos =
        new PaxosStart(
            self, settings, journal, surroundings, actor, beginPermit, requests, careFor);
    if (system.address().hasGlobalScope()) {
      OwnCertificate.watch(system);
    }
    if (artery.isPresent()) {
      ArteryShutdown.bound(system.classicSystem());
    }
    return new RunningNode(
        self,
        isGuest,
        directory,
        beginPermit,
        journal,
        actor,
        paxos,
        support,
        level,
        port,
        staleDisks,
        duplicates,
        new ReplicaIncarnations(incarnation));
  }

  private ActorRef<NodeCommand> refuseBesideOlderNodes(
      Identity prober, DataDirectory directory, NodeLevel level, PeerFilter filter) {
    Set<String> addresses = new HashSet<>(settings.gateway().contactPoints());
    addresses.addAll(PeerFile.addressesIn(directory.resolve(PEERS)));
    OlderNodeProbe.Setup probe =
        new OlderNodeProbe.Setup(
            prober,
            level.levels(),
            filter.introduction(),
            addresses,
            settings.gateway(),
            surroundings);
    try {
      return OlderNodeCheck.run(system, directory.path(), probe);
    } catch (RuntimeException refused) {
      directory.close();
      throw refused;
    }
  }

  private ActorRef<NodeCommand> runRoot(
      @Nullable ActorRef<NodeCommand> waiting, NodeActor.GatewayPlan gateway) {
    if (waiting == null) {
      return system.systemActorOf(
          NodeActor.create(gateway), NodeActor.NAME, TroupeDispatcher.SELECTOR);
    }
    waiting.tell(new NodeCommand.Run(gateway));
    return waiting;
  }

  private void use(DebuggedClock clock, UUID directory, long incarnation) {
    clock.started(directory, incarnation);
    onEnd(system, clock.keepReading(system.name() + "-troupe-debugged-clock"));
  }

  private void anchor(Path dataDir) {
    try {
      onEnd(system, DirectoryAnchor.ofOpen(dataDir)::close);
    } catch (IOException gone) {
      throw new TroupeConfigurationException(
          "troupe.data-dir: a file cannot be read: " + gone, gone);
    }
  }

  private DirectPort openPort(DirectSettings here, DataDirectory directory) {
    try {
      DirectPort port = DirectPort.open(here, system, settings.gateway().timing().lease());
      onEnd(system, port::close);
      return port;
    } catch (TroupeConfigurationException wrong) {
      directory.close();
      throw wrong;
    }
  }

  private StaleDiskDetector openStaleDiskDetector(
      NodeId self, DataDirectory directory, long incarnation) throws IOException {
    StaleDiskDetector staleDisks =
        new StaleDiskDetector(
            new StaleDiskDetector.Setup(
                self,
                directory.id(),
                incarnation,
                directory.resolve("histories"),
                surroundings,
                system.dispatchers().lookup(TroupeDispatcher.IO)));
    onEnd(system, staleDisks::close);
    return staleDisks;
  }

  private PeerFile openPeerFile(DataDirectory directory) {
    PeerFile file =
        new PeerFile(directory.resolve(PEERS), system.dispatchers().lookup(TroupeDispatcher.IO));
    onEnd(system, file::close);
    return file;
  }

  private DataDirectory openDataDirectory(NodeId self, Path dataDir) {
    try {
      return DataDirectory.open(
          dataDir, Map.of("cluster", system.name(), "node-id", self.value()), Compatibility.NEWEST);
    } catch (DataDirectoryException refused) {
      throw new TroupeConfigurationException("troupe.data-dir: " + refused.getMessage(), refused);
    }
  }

  /** Larger than in any earlier run, also when the clock was set back. */
  private long nextIncarnation(DataDirectory directory) throws IOException {
    long last = lastIncarnation(directory);
    long now = surroundings.currentTimeMillis();
    long next = now < last ? last + STARTS_OF_A_REPLICA : Math.max(last + 1, now);
    byte[] bytes = ByteBuffer.allocate(Long.BYTES).putLong(next).array();
    DurableFile.write(directory.resolve(INCARNATION), out -> out.write(bytes));
    return next;
  }

  private static long lastIncarnation(DataDirectory directory) throws IOException {
    Path file = directory.resolve(INCARNATION);
    return Files.exists(file) ? ByteBuffer.wrap(DurableFile.readAll(file)).getLong() : 0;
  }

  /** Has a task run when the ActorSystem ends, before it counts as terminated. */
  static void onEnd(ActorSystem<?> system, Runnable task) {
    Adapter.toClassic(system).registerOnTermination(task);
  }
}

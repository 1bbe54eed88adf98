package io.troupe.simulator.actors;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Group;
import io.troupe.actors.internal.transport.GatewayCommand;
import io.troupe.actors.internal.wire.Hello;
import io.troupe.actors.spi.Surroundings;
import io.troupe.protocols.Frame;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.LogEvent;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.Output;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.raft.RoleKind;
import io.troupe.sharding.ring.Placement;
import io.troupe.simulator.Coverage;
import io.troupe.simulator.Fault;
import io.troupe.simulator.FaultPlan;
import io.troupe.simulator.FaultyNode;
import io.troupe.simulator.FaultyWorld;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.NodeClock;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.Seed;
import io.troupe.simulator.SimulatedNetwork;
import io.troupe.simulator.Sometimes;
import io.troupe.simulator.Trace;
import io.troupe.simulator.VirtualTime;
import io.troupe.simulator.group.SimulationResult;
import io.troupe.simulator.group.Successes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;

/**
 * Nodes as they run in production: gateway, replicas, logs, machines and snapshots are the real
 * actors, in one thread and in virtual time, on a simulated network and disk, while faults strike.
 * A simulation says what runs on the nodes, and what must be true when all faults have ended.
 *
 * <p>Good for one run.
 *
 * @param <P> what the simulation starts in each process
 */
abstract class ActorWorld<P> implements FaultyWorld {
  /** The name of all ActorSystems. */
  static final String NAME = "simulated";

  private static final int PORT = 1;

  /** Within the years in which offsets follow the clock. */
  private static final long TIME_OF_DAY_MILLIS = 1_800_000_000_000L;

  /** The settings that the nodes of all runs share. */
  private static final Config COMMON =
      ConfigFactory.parseResources(ActorWorld.class, "simulation.conf")
          .withFallback(ConfigFactory.parseResources(ActorWorld.class, "stage.conf"))
          .withFallback(ConfigFactory.defaultReferenceUnresolved())
          .resolve();

  /** The virtual time for recovery: longer than the pauses between two starts of a replica. */
  private static final Duration RECOVERY = Duration.ofSeconds(90);

  /**
   * The parts that determine a run.
   *
   * @param recipe how the scenario was made
   * @param scenario prints all of it
   * @param nodes how many there are
   * @param target the group whose leader is meant when a fault strikes a leader
   * @param settings of all nodes, beyond those that all simulated nodes have
   */
  record Setup(
      Recipe recipe,
      Object scenario,
      int nodes,
      GroupId target,
      long horizonNanos,
      FaultPlan plan,
      Config settings) {}

  private record Term(GroupId group, long number) {}

  /** An event of the trace. Its text is costly, and is made only if somebody reads it. */
  private record InputOf(GroupId group, RaftInput input) {
    @Override
    public String toString() {
      return group + " " + input;
    }
  }

  private final Setup setup;
  private final VirtualTime time = new VirtualTime();
  private final RunQueue turns = new RunQueue();
  private final Coverage coverage = new Coverage();
  private final Successes successes = new Successes(time);
  private final Trace trace;
  private final Path directory;
  private final List<NodeId> ids;
  private final List<ActorNode<P>> nodes = new ArrayList<>();
  private final Map<NodeId, ActorNode<P>> byId = new HashMap<>();
  private final Map<String, NodeId> byAddress = new HashMap<>();
  private final SimulatedNetwork<Parcel> network;
  private final Connections connections;
  private final Map<Term, NodeId> leaders = new HashMap<>();
  private final Map<GroupId, Frame> newestMembers = new HashMap<>();

  /** The nodes that claim to lead the target, and in which terms. */
  private final Map<NodeId, Long> leading = new HashMap<>();

  /** The incarnation of each node's latest life that has introduced itself. */
  private final Map<NodeId, Long> incarnations = new HashMap<>();

  private @Nullable Evidence evidence;
  private long parcels;

  /** The violation that an actor caused: if it were thrown there, the actor would just restart. */
  private @Nullable InvariantViolation violation;

  ActorWorld(Setup setup, Optional<Appendable> traceSink) {
    this.setup = setup;
    this.trace =
        traceSink.map(sink -> Trace.writtenTo(time, sink)).orElseGet(() -> Trace.lastEvents(time));
    this.ids = IntStream.rangeClosed(1, setup.nodes()).mapToObj(n -> new NodeId("n" + n)).toList();
    Seed seed = new Seed(setup.recipe().seed());
    this.network =
        new SimulatedNetwork<>(
            time,
            setup.plan().network(),
            setup.plan().schedule(),
            seed.stream("network"),
            coverage,
            new Delivery());
    this.connections = new Connections(time, network);
    this.directory = RunDirectories.create();
    for (NodeId id : ids) {
      nodes.add(
          new ActorNode<>(
              new ActorNode.Parts(
                  id,
                  config(id),
                  turns,
                  new NodeDisk(time, setup.plan().disk(), seed.stream("disk of " + id)),
                  directory.resolve(id.value()),
                  new NodeClock(time, seed.stream("clock of " + id).nextLong(1L << 40), () -> {}),
                  seed.stream("random numbers of " + id)),
              this));
    }
    nodes.forEach(node -> byId.put(node.id(), node));
    ids.forEach(id -> byAddress.put(addressOf(id).toString(), id));
  }

  /** A process has started: starts what it is for. */
  abstract P start(NodeId node, ActorSystem<?> system);

  /** Returns a further setup for the ActorSystem of a node's life. */
  Optional<org.apache.pekko.actor.setup.Setup> setupOf(NodeId node, int life) {
    return Optional.empty();
  }

  /** All nodes have started: clients begin, and go on until the horizon. */
  void begin() {}

  /** All faults have ended, and all nodes run: L2 must hold soon, and then all else. */
  abstract void recover();

  /** People replace the disk of a node that was started on an empty one. */
  void renew(ActorNode<P> node) {}

  /** A replica has learned that these frames are committed. */
  void committed(GroupId group, NodeId node, List<Frame> frames) {}

  /** A replica shortens its log, and not because it has received a snapshot. */
  void compacted(GroupId group, NodeId node, LogEvent.LogCompacted cut) {}

  /** Returns the size of a page or a step in the place of the usual size. */
  int limit(int usual) {
    return usual;
  }

  /** Returns for how long a node may put work off, in the place of the usual interval. */
  Duration batchInterval(NodeId node, Duration usual) {
    return usual;
  }

  /** Draws such an interval: the usual one for half of the nodes, and else up to twice as much. */
  final Duration drawBatchInterval(NodeId node, Duration usual) {
    RandomGenerator choice =
        new Seed(setup.recipe().seed()).stream("batch interval of " + usual + " at " + node);
    return choice.nextBoolean()
        ? usual
        : Duration.ofMillis(choice.nextLong(1, 2 * usual.toMillis()));
  }

  /** Returns what shuffles and delays the turns of a process's actors, if anything does. */
  Optional<RandomGenerator> orderOfTurns(NodeId node, int life) {
    return Optional.empty();
  }

  /** Has the run check each grant against its evidence. Call it before the run. */
  final Evidence checkEvidence() {
    evidence = new Evidence(this);
    return evidence;
  }

  /** Returns whether an ActorSystem is being made or taken down. */
  final boolean isBetweenLives() {
    return !turns.isAlone();
  }

  SimulationResult run() {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(SimulatedSystem.CLASS_LOADER);
    try {
      nodes.forEach(ActorNode::restart);
      turns.runAll();
      begin();
      setup.plan().strike(this, setup.horizonNanos());
      runUntil(() -> false, setup.horizonNanos());
      long silence = successes.longestSilenceNanos();
      trace.record("-", "heal", "all faults end");
      network.heal();
      nodes.forEach(ActorNode::heal);
      turns.runAll();
      recover();
      if (violation != null) {
        throw violation;
      }
      return new SimulationResult(
          time.step(), time.nowNanos(), trace.fingerprint(), coverage, silence);
    } catch (InvariantViolation found) {
      throw found.with(place(), report());
    } catch (RuntimeException failure) {
      throw InvariantViolation.thrown(failure, place(), report());
    } finally {
      end();
      thread.setContextClassLoader(before);
    }
  }

  private boolean runUntil(BooleanSupplier done, long untilNanos) {
    while (!done.getAsBoolean()) {
      if (!time.runNext(untilNanos)) {
        return false;
      }
      turns.runAll();
      if (violation != null) {
        throw violation;
      }
    }
    return true;
  }

  /** L2: lets time pass until {@code reached}, or finds {@code otherwise}. */
  final void await(String otherwise, BooleanSupplier reached) {
    await(reached, () -> otherwise);
  }

  /** L2: lets time pass until {@code reached}, or says what is {@code otherwise}. */
  final void await(BooleanSupplier reached, Supplier<String> otherwise) {
    if (!runUntil(reached, time.nowNanos() + RECOVERY.toNanos())) {
      throw new InvariantViolation(
          "L2", otherwise.get() + " within " + RECOVERY.toSeconds() + " s after all faults ended");
    }
  }

  /** Lets time pass until a stage has ended. Returns its result, or throws its failure. */
  final <T> T get(CompletionStage<T> stage) {
    // Without an executor, a stage that comes from Scala would take a thread of its own.
    CompletableFuture<T> result =
        stage.thenApplyAsync(it -> it, Runnable::run).toCompletableFuture();
    runAll();
    await("there is no answer", result::isDone);
    return result.join();
  }

  /** Lets time pass. */
  final void pass(Duration duration) {
    boolean[] isOver = new boolean[1];
    time.after(duration.toNanos(), () -> isOver[0] = true);
    runUntil(() -> isOver[0], time.nowNanos() + duration.toNanos());
  }

  /** Takes a step now, and again after each random pause, until {@code endNanos}. */
  final void keepDoing(RandomGenerator random, long maxPauseNanos, long endNanos, Runnable step) {
    if (time.nowNanos() < endNanos) {
      step.run();
      time.after(
          random.nextLong(maxPauseNanos), () -> keepDoing(random, maxPauseNanos, endNanos, step));
    }
  }

  /** Plans a step for later. */
  final void after(long nanos, Runnable step) {
    time.after(nanos, step);
  }

  /** Cuts some nodes off from all nodes, also from each other. Returns what mends that. */
  final Runnable cutLinksOf(List<NodeId> some) {
    SimulatedNetwork.Block block =
        new SimulatedNetwork.Block((from, to) -> some.contains(from) || some.contains(to));
    network.cut(block);
    return () -> network.mend(block);
  }

  /** Lets the actors do all that they can do now. */
  final void runAll() {
    turns.runAll();
  }

  private void end() {
    nodes.forEach(ActorNode::end);
    RunDirectories.delete(directory);
  }

  private Config config(NodeId node) {
    String contacts =
        ids.stream().map(peer -> "\"" + addressOf(peer) + "\"").collect(Collectors.joining(", "));
    return ConfigFactory.parseString(
            """
            troupe.node-id = %s
            simulated-host = %1$s
            troupe.data-dir = "%s"
            troupe.gateway.contact-points = [%s]
            """
                .formatted(node, directory.resolve(node.value()), contacts))
        .withFallback(SimulatedDefaults.applyTo(setup.settings()))
        .withFallback(RunDirectories.asTemporary(directory))
        .withFallback(COMMON);
  }

  static Address addressOf(NodeId node) {
    return new Address("pekko", NAME, node.value(), PORT);
  }

  /** Returns the node that is reached at {@code address}. */
  final NodeId nodeAt(String address) {
    return Optional.ofNullable(byAddress.get(address))
        .orElseThrow(() -> new IllegalArgumentException("there is no node at " + address));
  }

  /** Returns whether a process has ended: what its actors still do, nobody hears. */
  final boolean isOver(NodeId node, int life) {
    return node(node).life() == null || node(node).lives() != life;
  }

  /** A process sends a message to an actor of another node. */
  final void send(NodeId from, int life, NodeId to, String path, Object message) {
    ActorNode.Life<P> sender = node(from).life();
    if (sender == null || isOver(from, life)) {
      return;
    }
    if (message instanceof Hello hello) {
      incarnations.put(from, hello.incarnation());
    }
    Parcel parcel = new Parcel(sender.system(), path, message, ++parcels);
    post(
        from,
        to,
        evidence == null ? parcel : parcel.whenArriving(evidence.sent(from, to, path, message)));
  }

  /** Gives a parcel to the network. */
  void post(NodeId from, NodeId to, Parcel parcel) {
    connections.send(from, to, parcel);
  }

  final Connections connections() {
    return connections;
  }

  /** Returns by how much the time of day on a node is ahead of the usual one. */
  Duration timeOfDayAhead(NodeId node) {
    return Duration.ZERO;
  }

  /** Returns the room on the disk of a node, if the node is to watch it. */
  Optional<Surroundings.Volume> volumeOf(NodeId node) {
    return Optional.empty();
  }

  /** Returns whether a node that starts now acts as in a new JVM. */
  boolean startsCold() {
    return false;
  }

  /** Returns the time of day on a node. */
  final long timeOfDayMillis(NodeId node) {
    return TIME_OF_DAY_MILLIS + timeOfDayAhead(node).plusNanos(time.nowNanos()).toMillis();
  }

  private final class Delivery implements SimulatedNetwork.Receiver<Parcel> {
    /** The number of the newest parcel with an order, by sender and receiver. */
    private final Map<List<NodeId>, Long> newest = new HashMap<>();

    /** A parcel that must keep its order, and was overtaken, is lost. */
    @Override
    public void receive(NodeId from, NodeId to, Parcel parcel) {
      ActorNode.Life<P> receiver = node(to).life();
      boolean isOvertaken =
          parcel.keepsOrder()
              && newest.merge(List.of(from, to), parcel.number(), Math::max) > parcel.number();
      if (receiver != null && !isOvertaken) {
        parcel.deliverTo(receiver.system());
      }
    }

    @Override
    public String kindOf(Parcel parcel) {
      return parcel.kind();
    }

    @Override
    public List<NodeId> nodes() {
      return ids;
    }

    @Override
    public boolean leads(NodeId node) {
      return leading.containsKey(node);
    }
  }

  /** A replica took an input. */
  final void stepped(GroupId group, NodeId node, int life, RaftInput input, List<Output> outputs) {
    if (isOver(node, life)) {
      return;
    }
    trace.record(
        node.value(), "input", group.equals(setup.target()) ? input : new InputOf(group, input));
    for (Output output : outputs) {
      trace.record(node.value(), "output", output);
      switch (output) {
        case Output.RoleChanged changed -> roleChanged(group, node, changed);
        case Output.Apply apply -> committed(group, node, apply.frames());
        case Output.Persist persist -> {
          persist.events().forEach(event -> persisted(group, node, event));
          if (!(input instanceof RaftInput.SnapshotChunkStored)) {
            for (LogEvent event : persist.events()) {
              if (event instanceof LogEvent.LogCompacted cut) {
                compacted(group, node, cut);
              }
            }
          }
        }
        case Output.MembersCommitted _ -> coverage.count(Sometimes.MEMBERS_COMMITTED);
        case Output.EntriesLost _ -> coverage.count(Sometimes.OLD_COPY_NOTICED);
        default -> {}
      }
    }
    if (evidence != null) {
      evidence.groups().stepped(group, node, input, outputs);
    }
  }

  /** A replica writes to its log. */
  void persisted(GroupId group, NodeId node, LogEvent event) {
    if (event instanceof LogEvent.FrameAppended it && it.frame().kind() == Frame.Kind.MEMBERS) {
      newestMembers.merge(
          group, it.frame(), (old, now) -> now.firstIndex() >= old.firstIndex() ? now : old);
    }
  }

  /** Returns the last members that any replica of a group has appended, committed or not. */
  final Optional<Members> newestMembers(GroupId group) {
    return Optional.ofNullable(newestMembers.get(group)).map(it -> Members.decode(it.commands()));
  }

  private void roleChanged(GroupId group, NodeId node, Output.RoleChanged changed) {
    boolean isTarget = group.equals(setup.target());
    if (changed.role() != RoleKind.LEADER) {
      if (isTarget) {
        leading.remove(node);
      }
      return;
    }
    coverage.count(Sometimes.LEADER_ELECTED);
    if (isTarget) {
      leading.put(node, changed.term());
    }
    NodeId other = leaders.putIfAbsent(new Term(group, changed.term()), node);
    if (other != null && !other.equals(node)) {
      fail("I1", node + " and " + other + " both lead term " + changed.term() + " of " + group);
    }
  }

  /** All nodes are down and empty, and will found another cluster, whose terms begin anew. */
  final void forgetTerms() {
    leaders.clear();
    newestMembers.clear();
  }

  /** I75: a node takes another, or itself, for an old copy only if that is one. */
  void oldCopyFound(NodeId finder, NodeId copy) {
    trace.record(finder.value(), "old copy", copy);
    if (!node(copy).hadOldCopy()) {
      fail("I75", finder + " takes " + copy + " for an old copy, which it is not");
    }
  }

  /** An actor has found a violation. The run ends after its turn. */
  final void fail(String invariant, String finding) {
    if (violation == null) {
      violation = new InvariantViolation(invariant, finding);
    }
  }

  /** A process has ended. */
  final void ended(NodeId node) {
    leading.remove(node);
    coverage.count(Sometimes.CRASHED);
    if (evidence != null) {
      evidence.groups().crashed(node);
    }
  }

  /** Returns a path that is deleted after the run. */
  final Path path(String name) {
    return directory.resolve(name);
  }

  final Coverage coverage() {
    return coverage;
  }

  /** Counts what must happen sometimes under its name. */
  final void count(Enum<?> what) {
    coverage.count(what.name(), 1);
  }

  final void countIf(boolean hasHappened, Enum<?> what) {
    if (hasHappened) {
      count(what);
    }
  }

  /** Returns the processes that have not crashed. They may be paused. */
  final List<NodeProcess> processes() {
    return nodes.stream().filter(node -> node.life() != null).map(NodeProcess::of).toList();
  }

  final List<Placement> placements() {
    return processes().stream().flatMap(it -> it.placement().stream()).toList();
  }

  /** Returns why nodes are not ready, not alive or not healthy. */
  final List<String> complaints() {
    List<String> complaints = new ArrayList<>();
    for (NodeProcess at : processes()) {
      complaints.addAll(at.admin().readiness().reasons());
      complaints.addAll(at.admin().liveness().reasons());
      complaints.addAll(at.problems());
    }
    return complaints;
  }

  final Successes successes() {
    return successes;
  }

  final Trace trace() {
    return trace;
  }

  final List<ActorNode<P>> all() {
    return nodes;
  }

  /** Returns any node. It may be down. */
  final ActorNode<P> anyNode(RandomGenerator choice) {
    return nodes.get(choice.nextInt(nodes.size()));
  }

  final ActorNode<P> node(NodeId id) {
    return Objects.requireNonNull(byId.get(id));
  }

  private InvariantViolation.Place place() {
    return new InvariantViolation.Place(time.step(), time.nowNanos(), trace.fingerprint());
  }

  private String report() {
    return setup.scenario()
        + "\nat step "
        + time.step()
        + ", "
        + time.nowNanos() / 1_000_000
        + " ms\nlast events:\n"
        + String.join("\n", trace.tail())
        + "\n";
  }

  @Override
  public final List<NodeId> nodes() {
    return ids;
  }

  @Override
  public final OptionalInt leader() {
    return leading.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .map(leader -> OptionalInt.of(ids.indexOf(leader.getKey())))
        .orElse(OptionalInt.empty());
  }

  @Override
  public final SimulatedNetwork<?> network() {
    return network;
  }

  @Override
  public final VirtualTime time() {
    return time;
  }

  @Override
  public final FaultyNode node(int node) {
    return nodes.get(node);
  }

  @Override
  public final void struckBy(Fault fault) {
    trace.record("-", "fault", fault);
    coverage.count(fault);
  }

  /** Says to the node's gateway what an actor that watches the connection would, which is none. */
  @Override
  public final void hintUnreachable(int node, int peer) {
    ActorNode.Life<P> life = nodes.get(node).life();
    Long incarnation = incarnations.get(ids.get(peer));
    if (life != null && incarnation != null) {
      ActorRefResolver.get(life.system())
          .<GatewayCommand>resolveActorRef("pekko://" + NAME + Parcel.GATEWAY)
          .tell(new GatewayCommand.ConnectionReset(ids.get(peer), incarnation));
    }
  }

  /** Asks for it in all groups that the node leads. */
  @Override
  public final void transferLeadership(int node, int target) {
    ActorNode.Life<P> life = nodes.get(node).life();
    if (life != null) {
      for (Group<?, ?, ?> group : life.groups()) {
        group.transferLeadership(Optional.of(ids.get(target)));
      }
    }
  }
}

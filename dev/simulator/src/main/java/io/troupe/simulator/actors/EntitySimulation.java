package io.troupe.simulator.actors;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.Frame;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.ShardPlanner;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.client.HostTerm;
import io.troupe.sharding.ring.Placement;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.Seed;
import io.troupe.simulator.Sometimes;
import io.troupe.simulator.group.SimulationResult;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.jspecify.annotations.Nullable;

/**
 * One run of the sharded store: ring, placement, shards, regions and entities are the real actors.
 * Clients at all nodes talk to a few entities while faults strike, and nodes are drained and
 * admitted. What clients saw must be linearizable (L1), {@link ShardChecks} must hold, and no
 * entity may run twice (I30) or get the requests of a node out of order (I31). When all faults have
 * ended, every entity must answer at every node, and every shard must be where the table says, and
 * nowhere else (L2), and the leaders must come to rest (L13).
 */
public final class EntitySimulation extends ActorWorld<ActorRef<ShardingEnvelope<String>>> {
  /** The names under which the coverage counts the changes of the number of replicas. */
  static final String RAISED = "REPLICAS_RAISED";

  static final String LOWERED = "REPLICAS_LOWERED";

  private static final String CLIENTS = "clients";
  private static final Duration FOUNDING = Duration.ofSeconds(4);

  /** A leader that a new replica has voted for may have to wait for the time of a lease. */
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(1);

  /** An urgent hand-over waits 4 s for the types that it stops last. */
  private static final Duration LONGEST_WAIT_BESIDE_SLOW_TYPES = LONGEST_WAIT.plusSeconds(4);

  private static final long BETWEEN_PROBES_NANOS = Duration.ofMillis(200).toNanos();

  /** An entity's life on a node; a later one has a larger number. */
  private record Host(long number, NodeId node) {}

  private final ActorScenario scenario;

  /**
   * Whether entities begin nothing unless their shard's leader is the only one. That takes leases,
   * and clocks that do not leap. All other promises hold without.
   */
  private final boolean runsOnce;

  private final EntityClients clients;
  private final ShardOperator operator;
  private final Map<String, Host> newest = new HashMap<>();

  /** The number of the last request that was begun, by entity and client. */
  private final Map<String, Long> lastRequests = new HashMap<>();

  private final ShardChecks checks = new ShardChecks(this::fail);
  private final LateRequests lateRequests = new LateRequests(this::fail);
  private @Nullable ApplicationFaults application;
  private @Nullable Readers readers;
  private long lastHost;
  private boolean changesReplicas;

  /** The placement with the newest table that any node has had. */
  private @Nullable Placement latest;

  EntitySimulation(ActorScenario scenario, Optional<Appendable> traceSink) {
    super(
        new Setup(
            scenario.recipe(),
            scenario,
            scenario.nodes(),
            target(scenario),
            scenario.horizonNanos(),
            scenario.plan(),
            scenario
                .settings()
                .withFallback(ConfigFactory.parseResources(ActorWorld.class, "entities.conf"))),
        traceSink);
    this.scenario = scenario;
    this.runsOnce =
        scenario.settings().getBoolean("troupe.sharding.raft.leases")
            && scenario.plan().keepsClocks();
    Seed seed = new Seed(scenario.recipe().seed());
    this.clients = new EntityClients(this, seed.stream("clients"), underLease(scenario, seed));
    this.operator = new ShardOperator(this, scenario, seed.stream("operator"));
  }

  /**
   * None, half or all of a run's requests are sent under the lease. Their answers are current if
   * clocks do not leap; or if there are no leases, as they wait for a quorum then.
   */
  private static BooleanSupplier underLease(ActorScenario scenario, Seed seed) {
    RandomGenerator random = seed.stream("under the lease");
    boolean isCurrent =
        scenario.plan().keepsClocks()
            || !scenario.settings().getBoolean("troupe.sharding.raft.leases");
    int halves = isCurrent ? random.nextInt(3) : 0;
    return () -> random.nextInt(2) < halves;
  }

  /** Returns the group at whose leader faults aim. While shards move, that is often the ring. */
  static GroupId target(ActorScenario scenario) {
    boolean isRing =
        scenario.moves() && new Seed(scenario.recipe().seed()).stream("target").nextBoolean();
    return new GroupId(isRing ? "ring" : "shard-0");
  }

  /**
   * Runs {@code scenario}.
   *
   * @throws InvariantViolation with the run's report
   */
  public static SimulationResult run(ActorScenario scenario) {
    return new EntitySimulation(scenario, Optional.empty()).run();
  }

  /** Adds late types and slow stops to the faults. */
  EntitySimulation withApplicationFaults() {
    application =
        new ApplicationFaults(this, new Seed(scenario.recipe().seed()).stream("application"));
    return this;
  }

  /** Adds actors that recover the entities' ids only to read. */
  EntitySimulation withReaders() {
    readers = new Readers(this, clients, new Seed(scenario.recipe().seed()).stream("readers"));
    return this;
  }

  /** Adds operators who change the number of replicas. */
  EntitySimulation withReplicaChanges() {
    changesReplicas = true;
    return this;
  }

  /** Runs {@code scenario} and writes its whole trace to {@code sink}. */
  public static SimulationResult run(ActorScenario scenario, Appendable sink) {
    return new EntitySimulation(scenario, Optional.of(sink)).run();
  }

  @Override
  ActorRef<ShardingEnvelope<String>> start(NodeId node, ActorSystem<?> system) {
    int life = node(node).lives();
    if (application != null) {
      application.strike(system, () -> isOver(node, life));
    }
    if (readers != null) {
      readers.init(system, () -> isOver(node, life));
    }
    ActorRef<String> answers =
        system.systemActorOf(
            Behaviors.receiveMessage(
                answer -> {
                  String[] parts = answer.split("/", -1);
                  if (!isOver(node, life)) {
                    clients.answered(Long.parseLong(parts[0]), Long.parseLong(parts[1]));
                  }
                  return Behaviors.same();
                }),
            CLIENTS,
            Props.empty());
    return ReplicatedSharding.get(system)
        .init(
            Entity.of(
                RegisterEntity.KEY,
                context ->
                    Behaviors.setup(
                        actor -> {
                          HostTerm term = HostTerm.of(actor.getSelf().path()).orElseThrow();
                          return RegisterEntity.create(
                              context,
                              new Place(context.getEntityId(), term, node, life, system, answers));
                        })));
  }

  /** One life of an entity on a node. */
  private final class Place implements RegisterEntity.Place {
    private final String entity;
    private final HostTerm term;
    private final NodeId node;
    private final int life;
    private final ActorSystem<?> system;
    private final ActorRef<String> clientsHere;
    private final boolean knowsGuests;
    private @Nullable Host host;

    private Place(
        String entity,
        HostTerm term,
        NodeId node,
        int life,
        ActorSystem<?> system,
        ActorRef<String> clientsHere) {
      this.entity = entity;
      this.term = term;
      this.node = node;
      this.life = life;
      this.system = system;
      this.clientsHere = clientsHere;
      this.knowsGuests = Readers.knowsGuests(system);
    }

    /** I30: once it has begun to run elsewhere, an entity begins nothing here. */
    @Override
    public void begins(String request, long before) {
      if (isOver(node, life)) {
        return;
      }
      trace().record(node.value(), "entity " + entity, request + " finds " + before);
      if (host == null) {
        host = new Host(++lastHost, node);
        newest.put(entity, host);
        lateRequests.recovered(
            RegisterEntity.KEY.name() + "|" + entity, StoreNode.get(system), term);
        if (readers != null && knowsGuests) {
          readers.recovered(entity, StoreNode.get(system), term);
        }
      }
      Host now = newest.get(entity);
      if (runsOnce && now != null && !now.equals(host)) {
        fail("I30", "entity " + entity + " runs on " + now.node() + ", and still on " + node);
      }
      if (runsOnce) {
        checkOrder(request);
      }
    }

    /** I31: an entity gets the requests of one node in the order in which they were made. */
    private void checkOrder(String request) {
      String[] parts = request.split("/", -1);
      long number = Long.parseLong(parts[1]);
      Long last = lastRequests.put(entity + "/" + parts[2], number);
      if (last != null && last >= number) {
        fail("I31", "entity " + entity + " gets " + request + " after request " + last);
      }
    }

    @Override
    public void answer(String client, String request, long before) {
      String answer = request + "/" + before;
      if (client.equals(node.value())) {
        clientsHere.tell(answer);
      } else {
        ReplicaHost.get(system)
            .surroundings()
            .actorAt(addressOf(new NodeId(client)).toString(), "/system/" + CLIENTS)
            .accept(answer);
      }
    }
  }

  @Override
  void committed(GroupId group, NodeId node, List<Frame> frames) {
    frames.forEach(frame -> checks.committed(node, group, frame));
    placementAt(node(node)).ifPresent(placement -> checks.uses(node, placement.table()));
    placementAt(node(node)).ifPresent(this::countChangeOfReplicas);
  }

  private void countChangeOfReplicas(Placement now) {
    if (latest == null || now.table().epoch() > latest.table().epoch()) {
      if (latest != null && now.replicas() != latest.replicas()) {
        coverage().count(now.replicas() > latest.replicas() ? RAISED : LOWERED, 1);
      }
      latest = now;
    }
  }

  @Override
  void begin() {
    clients.keepBusy(scenario.operationIntervalNanos(), scenario.horizonNanos());
    if (new Seed(scenario.recipe().seed()).stream("hand-overs").nextBoolean()) {
      clients.keepMeetingHandOvers(scenario.horizonNanos());
    }
    if (readers != null) {
      readers.keepReading(2 * scenario.operationIntervalNanos(), scenario.horizonNanos());
    }
    if (changesReplicas) {
      operator.keepChangingReplicas(scenario.horizonNanos());
    }
    if (scenario.moves()) {
      operator.keepDraining(scenario.horizonNanos());
    }
  }

  @Override
  void renew(ActorNode<ActorRef<ShardingEnvelope<String>>> node) {
    operator.renew(node.id());
  }

  /** L7: without faults, no request to a founded store waits long, however its shards move. */
  void checkWait(long request, long askedNanos) {
    Duration waited =
        Duration.ofNanos(time().nowNanos() - Math.max(askedNanos, FOUNDING.toNanos()));
    Duration longest = application == null ? LONGEST_WAIT : LONGEST_WAIT_BESIDE_SLOW_TYPES;
    if (scenario.isCalm() && waited.compareTo(longest) > 0) {
      fail("L7", "request " + request + " waited for " + waited.toMillis() + " ms");
    }
  }

  @Override
  void recover() {
    if (!scenario.moves() && placements().stream().anyMatch(EntitySimulation::hasReplacedFounder)) {
      coverage().count(Sometimes.ABSENT_NODE_REPLACED);
    }
    all().forEach(ActorNode::replaceLostDisk);
    await("a node is not taken in again", () -> !operator.isBusy());
    for (ActorNode<ActorRef<ShardingEnvelope<String>>> node : all()) {
      for (int entity = 0; entity < EntityClients.ENTITIES; entity++) {
        boolean[] answered = new boolean[1];
        probe(node, entity, answered);
        await("entity " + entity + " does not answer at " + node.id(), () -> answered[0]);
      }
    }
    admitAll();
    if (application != null) {
      application.followHealthUntil(() -> unsettled().isEmpty());
    }
    await(() -> unsettled().isEmpty(), this::unsettled);
    await("a type is not started", () -> application == null || application.haveAllStarted());
    LeadersAtRest.check(this, application == null || !application.mixesReleases());
    clients.history().check(coverage());
    if (scenario.isCalm() && !clients.waiting().isEmpty()) {
      throw new InvariantViolation("L7", "requests are lost: " + clients.waiting());
    }
  }

  private static boolean hasReplacedFounder(Placement placement) {
    return Stream.of("n1", "n2", "n3")
        .map(NodeId::new)
        .anyMatch(node -> placement.members().stream().noneMatch(it -> it.node().equals(node)));
  }

  /** Asks again and again until there is an answer. */
  private void probe(
      ActorNode<ActorRef<ShardingEnvelope<String>>> node, int entity, boolean[] answered) {
    all().forEach(ActorNode::restart); // those whose replicas have stopped for good
    long id = clients.ask(node, entity);
    time()
        .after(
            BETWEEN_PROBES_NANOS,
            () -> {
              answered[0] |= clients.isAnswered(id);
              if (!answered[0]) {
                probe(node, entity, answered);
              }
            });
  }

  private void admitAll() {
    boolean isDrained = placements().stream().anyMatch(it -> !it.drained().isEmpty());
    if (isDrained || placements().size() < all().size()) {
      operator.admitAll();
      time().after(Duration.ofSeconds(1).toNanos(), this::admitAll);
    }
  }

  private List<Placement> placements() {
    return all().stream().flatMap(node -> placementAt(node).stream()).toList();
  }

  private static Optional<Placement> placementAt(ActorNode<?> node) {
    return Optional.ofNullable(node.life())
        .flatMap(life -> StoreNode.get(life.system()).ring().placement());
  }

  /** Returns what is not as it shall be; empty if each node has the shards that the table says. */
  private String unsettled() {
    List<Placement> placements = placements();
    if (placements.stream().distinct().count() > 1 || placements.size() < all().size()) {
      return "the nodes do not know the same table: " + placements;
    }
    Placement placement = placements.get(0);
    if (!placement.moves().isEmpty()
        || placement.members().size() < all().size()
        || hasMovesAhead(placement)) {
      return "the shards do not come to rest: " + placement;
    }
    long keepers = all().stream().filter(EntitySimulation::keepsRing).count();
    if (keepers != (all().size() == 4 ? 3 : all().size())) {
      return keepers + " nodes have the ring's state";
    }
    int shards = placement.table().keys().shards();
    return all().stream()
        .filter(node -> !shardsOn(node, shards).equals(shardsOf(node.id(), placement)))
        .map(
            node ->
                "node %s has the shards %s, not %s"
                    .formatted(node.id(), shardsOn(node, shards), shardsOf(node.id(), placement)))
        .collect(Collectors.joining("; "));
  }

  /** A placement has no move for a moment between two moves. */
  private static boolean hasMovesAhead(Placement now) {
    ShardPlanner planner = new ShardPlanner(now.table().keys(), now.replicas());
    return !planner.next(now.members(), now.table()).moves().isEmpty();
  }

  private static Set<Integer> shardsOf(NodeId node, Placement placement) {
    return IntStream.range(0, placement.table().keys().shards())
        .filter(shard -> placement.nodesOf(shard).contains(node))
        .boxed()
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static boolean keepsRing(ActorNode<?> node) {
    return hasReplica(node, "ring");
  }

  private static boolean hasReplica(ActorNode<?> node, String group) {
    return Optional.ofNullable(node.life())
        .filter(life -> ReplicaHost.get(life.system()).hasReplica(new GroupId(group)))
        .isPresent();
  }

  /** Returns the shards of which a node has a replica, or a state on its disk. */
  private static Set<Integer> shardsOn(ActorNode<?> node, int shards) {
    Set<Integer> found = new TreeSet<>();
    node.states().keySet().forEach(key -> found.add(ByteBuffer.wrap(key).getInt()));
    IntStream.range(0, shards)
        .filter(shard -> hasReplica(node, "shard-" + shard))
        .forEach(found::add);
    return found;
  }
}

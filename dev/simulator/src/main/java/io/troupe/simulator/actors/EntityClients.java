package io.troupe.simulator.actors;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.simulator.Coverage;
import io.troupe.simulator.Sometimes;
import io.troupe.simulator.group.ClientHistory;
import io.troupe.simulator.group.Registers;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;

/** Clients at all nodes, who write to entities and read from them, and remember the answers. */
final class EntityClients {
  static final int ENTITIES = 4;

  private static final long FOUNDING_NANOS = Duration.ofSeconds(4).toNanos();
  private static final int BURST = 6;
  private static final long BURST_NANOS = Duration.ofMillis(10).toNanos();
  private static final long MAX_BETWEEN_BURSTS_NANOS = Duration.ofSeconds(3).toNanos();

  private final StoreSimulation world;
  private final RandomGenerator random;
  private final BooleanSupplier underLease;
  private final Coverage coverage;
  private final ClientHistory history = new ClientHistory();

  /** The times at which the requests without an answer were made. */
  private final Map<Long, Long> waiting = new LinkedHashMap<>();

  private final Map<NodeId, ActorRef<ShardingEnvelope<String>>> regions = new HashMap<>();
  private long lastId;

  /**
   * @param underLease draws whether the next request is sent under the lease
   */
  EntityClients(StoreSimulation world, RandomGenerator random, BooleanSupplier underLease) {
    this.underLease = underLease;
    this.world = world;
    this.random = random;
    this.coverage = world.coverage();
  }

  void useRegion(NodeId node, ActorRef<ShardingEnvelope<String>> region) {
    regions.put(node, region);
  }

  ClientHistory history() {
    return history;
  }

  /** Starts an operation about every {@code intervalNanos}, until {@code endNanos}. */
  void keepBusy(long intervalNanos, long endNanos) {
    Runnable operation = () -> ask(world.anyNode(random), random.nextInt(ENTITIES));
    world.keepDoing(random, 2 * intervalNanos, endNanos, operation);
  }

  /**
   * Has an entity's shard handed over now and then, until {@code endNanos}, while one node asks
   * that entity many times. Other requests are too rare to be under way at that moment.
   */
  void keepMeetingHandOvers(long endNanos) {
    world.keepDoing(random, MAX_BETWEEN_BURSTS_NANOS, endNanos - BURST_NANOS, this::meetHandOver);
  }

  private void meetHandOver() {
    int entity = random.nextInt(ENTITIES);
    ActorNode<?> sender = world.anyNode(random);
    for (int i = 0; i < BURST; i++) {
      world.after(random.nextLong(BURST_NANOS), () -> ask(sender, entity));
    }
    world.after(BURST_NANOS / 3, () -> world.all().forEach(node -> handOver(node, entity)));
  }

  private static void handOver(ActorNode<?> node, int entity) {
    Optional.ofNullable(node.life())
        .map(
            life -> StoreNode.get(life.system()).shards().open().toCompletableFuture().getNow(null))
        .map(shards -> shards.of(RegisterEntity.KEY.name() + "|" + entity).group())
        .ifPresent(group -> group.transferLeadership(Optional.empty()));
  }

  /** Asks an entity for something at a node; returns the request's number, or 0 if it is down. */
  long ask(ActorNode<?> node, int entity) {
    ActorNode.Life<?> life = node.life();
    if (life == null) {
      return 0;
    }
    long id = ++lastId;
    boolean writes = random.nextInt(3) > 0;
    history.asked(id, writes ? new Registers.Write(entity, id) : new Registers.Read(entity));
    waiting.put(id, world.time().nowNanos());
    String request = (writes ? "write/" : "read/") + id + "/" + node.id();
    world.trace().record("client", "asks", request + "/" + entity);
    if (underLease.getAsBoolean()) {
      ReplicatedSharding.get(life.system())
          .entityRefUnderLease(RegisterEntity.KEY, String.valueOf(entity))
          .tell(request);
    } else {
      Objects.requireNonNull(regions.get(node.id()))
          .tell(new ShardingEnvelope<>(String.valueOf(entity), request));
    }
    return id;
  }

  /** Notes a read that asks no entity, and returns its number in the history. */
  long beginRead(int entity) {
    history.asked(++lastId, new Registers.Read(entity));
    return lastId;
  }

  /** An entity's answer has reached the client. */
  void answered(long id, long before) {
    Long askedNanos = waiting.remove(id);
    if (askedNanos == null) {
      world.fail("I19", "request " + id + " was answered twice");
      return;
    }
    checkWait(id, askedNanos);
    world.trace().record("client", "is answered", id + ": " + before);
    world.successes().add();
    coverage.count(
        history.input(id) instanceof Registers.Read
            ? Sometimes.READ_SERVED
            : Sometimes.PROPOSAL_ACKNOWLEDGED);
    history.answered(id, before);
  }

  /**
   * L7: however shards move, a request waits only for the time of a lease. An urgent hand-over adds
   * 4 s for slow types. A supervised ledger is slow if it restarts, and so forgets its stop
   * message.
   */
  private void checkWait(long request, long askedNanos) {
    long millis = (world.time().nowNanos() - Math.max(askedNanos, FOUNDING_NANOS)) / 1_000_000;
    boolean hasSlowType =
        world.has(Ingredient.LATE_TYPES)
            || (world.has(Ingredient.LEDGERS) && world.has(Ingredient.TRAITS));
    if (millis > (hasSlowType ? 5_000 : 1_000)) {
      world.requireFault("request " + request + " waited for " + millis + " ms");
    }
  }

  boolean isAnswered(long id) {
    return id > 0 && !waiting.containsKey(id);
  }

  /** Returns the requests without an answer, and when they were made. */
  Map<Long, Long> waiting() {
    return waiting;
  }
}

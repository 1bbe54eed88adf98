package io.troupe.simulator.actors;

import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.client.HostTerm;
import io.troupe.simulator.group.Registers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/**
 * Actors at all nodes that recover the id of a {@link RegisterEntity} only to read: plain actors,
 * and children of entities of another type. What they find must be linearizable with the entities'
 * answers (L1), and their recovery must leave the entity its id (I63).
 */
final class Readers {
  /** The names under which the coverage counts what must happen sometimes (L4). */
  static final List<String> CASES =
      List.of("READ_BY_PLAIN_ACTOR", "READ_BY_OTHER_ENTITY", "WRITER_CHECKED");

  private static final EntityTypeKey<String> TYPE = EntityTypeKey.create(String.class, "reader");

  /** An entity that has recovered. */
  private record Writer(StoreNode store, long term) {}

  private final StoreSimulation world;
  private final EntityClients clients;
  private final RandomGenerator random;
  private final Map<String, Writer> writers = new HashMap<>();
  private int lastNumber;

  Readers(StoreSimulation world, EntityClients clients, RandomGenerator random) {
    this.world = world;
    this.clients = clients;
    this.random = random;
  }

  /** Starts the type whose entities read the register that a message names. */
  void init(ActorSystem<?> system, BooleanSupplier isOver) {
    ReplicatedSharding.get(system)
        .init(
            Entity.of(
                TYPE,
                entity ->
                    Behaviors.receive((actor, register) -> {
                      actor.spawnAnonymous(
                          reader(Integer.parseInt(register), CASES.get(1), isOver));
                      return Behaviors.same();
                    })));
  }

  /** Notes that an entity has recovered. */
  void recovered(String entityId, StoreNode store, HostTerm entity) {
    writers.put(entityId, new Writer(store, entity.term()));
  }

  /** Begins a read about every {@code intervalNanos}, until {@code endNanos}. */
  void keepReading(long intervalNanos, long endNanos) {
    world.keepDoing(random, 2 * intervalNanos, endNanos, this::read);
  }

  private void read() {
    ActorNode.Life<?> life = world.anyNode(random).life();
    int register = random.nextInt(EntityClients.ENTITIES);
    if (life == null || !writers.containsKey(String.valueOf(register))) {
      return;
    } else if (random.nextBoolean()) {
      life.system()
          .systemActorOf(
              reader(register, CASES.get(0), life::isOver),
              "reader-" + ++lastNumber,
              Props.empty());
    } else {
      ReplicatedSharding.get(life.system())
          .entityRefFor(TYPE, String.valueOf(random.nextInt(3)))
          .tell(String.valueOf(register));
    }
  }

  private Behavior<String> reader(int register, String kind, BooleanSupplier isOver) {
    return Behaviors.setup(actor -> {
      long request = clients.beginRead(register);
      return new Reader(
          PersistenceId.of(RegisterEntity.KEY.name(), String.valueOf(register)),
          found -> {
            actor.getSelf().tell("stop");
            if (!isOver.getAsBoolean()) {
              clients.history().answered(request, found);
              world.coverage().count(kind, 1);
              checkWriter(String.valueOf(register));
            }
          });
    });
  }

  /** Sends a deletion of no events in the entity's name, which fares as its next write would. */
  private void checkWriter(String entityId) {
    Writer writer = writers.get(entityId);
    if (writer == null) {
      return;
    }
    String id = RegisterEntity.KEY.name() + "|" + entityId;
    Runnable fail =
        () -> world.fail("I63", id + " has no successor, and cannot write after a read");
    world.coverage().count(CASES.get(2), 1);
    LateRequests.probe(
        id, writer.store, writer.store.run().id(), writer.term, it -> it.hasRefused(), fail);
  }

  /** Has a retention, so that Pekko saves a snapshot after a replay of some events. */
  private static final class Reader extends EventSourcedBehavior<String, Long, Long> {
    private final Consumer<Long> onRecovered;

    private Reader(PersistenceId id, Consumer<Long> onRecovered) {
      super(id);
      this.onRecovered = onRecovered;
    }

    @Override
    public Long emptyState() {
      return Registers.EMPTY;
    }

    @Override
    public CommandHandler<String, Long, Long> commandHandler() {
      return (state, stop) -> Effect().stop();
    }

    @Override
    public EventHandler<Long, Long> eventHandler() {
      return (before, written) -> written;
    }

    @Override
    public SignalHandler<Long> signalHandler() {
      return newSignalHandlerBuilder().onSignal(RecoveryCompleted.instance(), onRecovered).build();
    }

    @Override
    public RetentionCriteria retentionCriteria() {
      return RetentionCriteria.snapshotEvery(3, 1);
    }
  }
}

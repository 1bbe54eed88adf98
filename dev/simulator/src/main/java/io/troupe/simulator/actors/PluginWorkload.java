package io.troupe.simulator.actors;

import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.simulator.actors.Outages.Outage;
import io.troupe.simulator.actors.TypedWriter.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;

/**
 * Persistent actors and a durable state are written, deleted and recovered on any node. Each {@link
 * StoreClient} checks what it gets (I32, I33).
 */
final class PluginWorkload implements Workload {
  private final StoreSimulation world;
  private final RandomGenerator random;
  private final List<StoreClient> clients = new ArrayList<>();
  private final TypedWriter entity;

  PluginWorkload(StoreSimulation world) {
    this.world = world;
    this.random = world.stream("plugins");
    for (String id : List.of("a", "b", "c")) {
      Kind kind = id.equals("c") ? Kind.WITHOUT_SNAPSHOT_STORE : Kind.PLAIN;
      clients.add(new TypedWriter(world, id, kind, world.stream("plain " + id)));
      clients.add(new ClassicWriter(world, "classic-" + id, world.stream("classic " + id)));
    }
    this.entity = new TypedWriter(world, "entity", Kind.ENTITY, world.stream("entity"));
    clients.add(
        new TypedWriter(world, "retaining", Kind.WITH_RETENTION, world.stream("retaining")));
    clients.add(new StateWriter(world, "state", world.stream("state")));
    clients.add(entity);
  }

  @Override
  public void start(Boot boot) {
    ReplicatedSharding.get(boot.system())
        .init(
            Entity.of(
                TypedWriter.TYPE,
                it ->
                    boot.isOver()
                        ? Behaviors.stopped()
                        : entity.create(NodeProcess.of(boot.owner()))));
  }

  @Override
  public boolean rewinds() {
    return false;
  }

  @Override
  public void load(Duration length, int bursts) {
    long steps = Math.min(length.toMillis() / 300, 100);
    clients.forEach(client -> world.spread(random, length, steps, any -> client.step()));
  }

  @Override
  public void meet(Outage outage) {
    if (outage.relocates()) {
      relocate();
    }
    for (int i = 0; i < outage.relocations(); i++) {
      world.time().after(random.nextLong(outage.length().toNanos()), this::relocate);
    }
  }

  private void relocate() {
    if (!world.processes().isEmpty()) {
      clients.forEach(StoreClient::relocate);
    }
  }

  /** The first success may be that of an operation from before. */
  @Override
  public void settle() {
    List<Long> before = clients.stream().map(StoreClient::successes).toList();
    for (StoreClient client : clients) {
      long enough = before.get(clients.indexOf(client)) + 2;
      world.insist(
          () -> clients.forEach(StoreClient::step),
          () -> client.successes() >= enough,
          () -> client.name() + " does not go on");
    }
  }

  /** I33: an id that could not be read back is refused, and an erasure reaches large values. */
  @Override
  public void exercise() {
    for (String id : List.of("half \ud83d", "\ude42 half", "x".repeat(Shard.MAX_ID_BYTES + 1))) {
      var write = StateWriter.storeAt(world.anyProcess(random)).upsertObject(id, 1, "", "");
      world.expect(
          "I33",
          "a write with a bad id",
          world.get(write.handle((done, failure) -> failure == null ? "done" : "a refusal")),
          "a refusal");
    }
    world.get(
        StateWriter.storeAt(world.anyProcess(random))
            .upsertObject("large|1", 1, "secret".repeat(5_000), ""));
    new StoredRows(world).flush();
    world.done(random, admin -> admin.erase("large", "1", it -> {}));
    world.requireOnNoDisk("secret");
  }

  @Override
  public void rest() {
    relocate();
    settle();
    world.pass(Duration.ofSeconds(3));
  }
}

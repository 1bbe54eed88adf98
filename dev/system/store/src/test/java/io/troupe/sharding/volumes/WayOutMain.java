package io.troupe.sharding.volumes;

import static io.troupe.rig.Jobs.done;
import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.Rig;
import io.troupe.rig.samples.EventLog;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.ring.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.DeleteMessagesSuccess;
import org.apache.pekko.persistence.RecoveryCompleted;
import org.apache.pekko.persistence.SaveSnapshotSuccess;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;

/**
 * A store of typed entities reaches its reserve three times, and an operator takes each way out
 * that the manual has. The argument is a directory.
 */
final class WayOutMain {
  private static final String NODE = "node-1";
  private static final EntityTypeKey<EventLog.Append> TYPE =
      EntityTypeKey.create(EventLog.Append.class, "Log");

  /** Each has 1 MiB. */
  private static final int ENTITIES = 280;

  private static final int EVENTS = 128;

  /** Health then asks for 96 MiB. The difference is far less than a quarter of the store. */
  private static final int SHORT_MIB = 62;

  private static final int DELETED = 40;

  private final Volume volume;
  private final Rig cluster;
  private volatile boolean hasRetention;

  private WayOutMain(Path directory) throws Exception {
    this.volume = Volume.mountFor(directory.resolve(NODE), 640);
    this.cluster = Rig.of(1, directory).onStart(this::init).start();
  }

  public static void main(String[] arguments) {
    Volume.runAndEnd(() -> {
      WayOutMain store = new WayOutMain(Path.of(arguments[0]));
      for (int entity = 0; entity < ENTITIES; entity++) {
        for (int write = 0; write < EVENTS / 8; write++) {
          get(store.append(entity, 8));
        }
      }
      store.cleanUp();
      store.erase();
      store.deployRetention();
    });
  }

  private void init(ActorSystem<?> node) {
    ReplicatedSharding.get(node)
        .init(
            Entity.of(
                TYPE,
                context ->
                    new EventLog("Log|" + context.getEntityId()) {
                      @Override
                      public RetentionCriteria retentionCriteria() {
                        return hasRetention
                            ? RetentionCriteria.snapshotEvery(1, 1).withDeleteEventsOnSnapshot()
                            : RetentionCriteria.disabled();
                      }
                    }),
            DurableEffects.none(TYPE));
  }

  /** The node also dips under its floor first, as in a merge. */
  private void cleanUp() throws IOException {
    reachReserve(SHORT_MIB);
    Path dip = Files.write(volume.root().resolve("dip"), new byte[40 << 20]);
    awaitCodes("disk-full");
    Files.delete(dip);
    awaitCodes("disk-reserve");
    for (int entity = 0; entity < DELETED; entity++) {
      String id = "Log|" + entity;
      CompletableFuture<Object> result = new CompletableFuture<>();
      ((ExtendedActorSystem) cluster.system().classicSystem())
          .systemActorOf(
              Props.create(CleanUp.class, () -> new CleanUp(id, result)), "clean-up-" + entity);
      assertThat(get(result)).isInstanceOf(DeleteMessagesSuccess.class);
    }
    awaitWrites("the clean-up");
  }

  private void erase() throws IOException {
    reachReserve(SHORT_MIB);
    ShardingAdmin admin = ShardingAdmin.get(cluster.system());
    IntStream.range(DELETED, 2 * DELETED)
        .mapToObj(entity -> admin.erase(TYPE.name(), "" + entity, step -> {}))
        .toList()
        .forEach(erasure -> done(erasure));
    awaitWrites("the erasures");
  }

  private void deployRetention() throws IOException {
    volume.removeNeighbour();
    restartWithReserve(200);
    reachReserve(195);
    hasRetention = true;
    restartWithReserve(128);
    for (int entity = 2 * DELETED; entity < 3 * DELETED; entity++) {
      assertThat(get(append(entity, 1))).isEqualTo(EVENTS + 1);
    }
    until("retention has made room", volume::freeMib, free -> free > 225);
  }

  private void restartWithReserve(int mib) {
    cluster.stop(NODE);
    cluster.start(NODE, "troupe.sharding.disk-reserve = " + mib + " MiB");
  }

  /**
   * Leaves just so much room. Merges and the logs give some room back for a while, which the
   * neighbour takes. Replicas that start again take some for temporary files, which it gives.
   */
  private void reachReserve(int freeMib) throws IOException {
    long[] takenNanos = {System.nanoTime()};
    until(
        "the disk is at rest",
        () -> {
          if (volume.freeMib() > freeMib) {
            volume.leave(freeMib);
            takenNanos[0] = System.nanoTime();
          }
          return System.nanoTime() - takenNanos[0] > Duration.ofSeconds(7).toNanos();
        });
    volume.giveBackUpTo(freeMib);
    awaitCodes("disk-reserve");
    assertThat(takesWrites()).isFalse();
  }

  private void awaitCodes(String... codes) {
    ShardingAdmin admin = ShardingAdmin.get(cluster.system());
    until(
        "health has " + List.of(codes),
        () -> admin.health().orElseThrow().findings(),
        found -> found.stream().map(Finding::code).toList().equals(List.of(codes)));
  }

  private void awaitWrites(String remedy) {
    until("room returns after " + remedy, volume::freeMib, free -> free >= 96);
    until("writes go on after " + remedy, this::takesWrites);
  }

  private boolean takesWrites() {
    return get(append(ENTITIES, 1).handle((count, failure) -> failure == null));
  }

  private CompletionStage<Integer> append(int entity, int events) {
    List<Object> payloads = new ArrayList<>();
    while (payloads.size() < events) {
      byte[] bytes = new byte[8 << 10];
      ThreadLocalRandom.current().nextBytes(bytes);
      payloads.add(bytes);
    }
    return ReplicatedSharding.get(cluster.system())
        .entityRefOnce(TYPE, "" + entity)
        .ask(reply -> new EventLog.Append(payloads, reply), PATIENCE);
  }

  /** Saves a snapshot, and deletes the events before it. */
  private static final class CleanUp extends AbstractPersistentActor {
    private final String id;
    private final CompletableFuture<Object> result;

    CleanUp(String id, CompletableFuture<Object> result) {
      this.id = id;
      this.result = result;
    }

    @Override
    public String persistenceId() {
      return id;
    }

    @Override
    public Receive createReceiveRecover() {
      return receiveBuilder()
          .match(RecoveryCompleted.class, end -> saveSnapshot(EVENTS))
          .matchAny(event -> {})
          .build();
    }

    @Override
    public Receive createReceive() {
      return receiveBuilder()
          .match(SaveSnapshotSuccess.class, saved -> deleteMessages(EVENTS))
          .matchAny(result::complete)
          .build();
    }
  }
}

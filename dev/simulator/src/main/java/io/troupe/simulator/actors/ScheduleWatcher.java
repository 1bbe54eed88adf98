package io.troupe.simulator.actors;

import io.troupe.sharding.internal.backup.format.Catalog;
import io.troupe.sharding.internal.backup.format.Manifests;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;
import troupe.shaded.protobuf.ByteString;

/**
 * Stores enough that full backups outlast the schedule's interval, so that chains overlap. Checks
 * all the time that the backup which a restore would choose never goes back in time (I36).
 */
final class ScheduleWatcher {
  private static final int LARGE_STATES = 20;
  private static final int STATE_BYTES = 7_000;
  private static final long BETWEEN_LOOKS_NANOS = Duration.ofMillis(50).toNanos();

  private final StoreSimulation world;
  private final URI target;
  private final Set<Integer> stored = new HashSet<>();
  private int turn;
  private Manifest chosen = Manifest.getDefaultInstance();

  ScheduleWatcher(StoreSimulation world, URI target) {
    this.world = world;
    this.target = target;
  }

  /** Goes on until the run ends. */
  void watch() {
    ActorNode<?> node = world.all().get(turn / LARGE_STATES % world.all().size());
    int state = turn++ % LARGE_STATES;
    if (node.life() != null && !stored.contains(state)) {
      NodeProcess.of(node).shards().ifPresent(shards -> store(shards, state));
    }
    try (BackupTarget opened = world.backups().open(target)) {
      if (chosen.hasMoment() || !new Catalog(opened).list(why -> {}).isEmpty()) {
        check(new Catalog(opened).lastBefore(Instant.MAX));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    world.after(BETWEEN_LOOKS_NANOS, this::watch);
  }

  /** All states are in one shard, whose second page then waits for the limit of the rate. */
  private void store(Shards shards, int state) {
    String id =
        IntStream.iterate(0, it -> it + 1)
            .mapToObj(it -> "Large|" + state + "-" + it)
            .filter(it -> shards.numberOf(it) == 0)
            .findFirst()
            .orElseThrow();
    ChangeState.Builder change =
        ChangeState.newBuilder()
            .setPersistenceId(id)
            .setRevision(1)
            .setChange(1)
            .setState(
                Serialized.newBuilder().setPayload(ByteString.copyFrom(new byte[STATE_BYTES])));
    stored.add(state);
    shards
        .of(id)
        .write(Command.newBuilder().setChangeState(change).build())
        .handle((reply, failure) -> failure != null && stored.remove(state));
  }

  private void check(Manifest next) {
    if (Manifests.generation(next.getMoment()) < Manifests.generation(chosen.getMoment())) {
      world.fail(
          "I36",
          "a restore would choose %s, which is older than %s"
              .formatted(Manifests.describe(next).id(), Manifests.describe(chosen).id()));
    }
    world.countIf(
        !next.equals(chosen) && !next.getTakenDuring().isEmpty(), BackupCase.CHAINS_OVERLAPPED);
    chosen = next;
  }
}

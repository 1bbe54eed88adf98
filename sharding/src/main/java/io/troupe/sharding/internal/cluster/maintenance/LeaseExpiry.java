package io.troupe.sharding.internal.cluster.maintenance;

import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadState;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.HeldLeases;
import io.troupe.sharding.internal.shard.machine.HeldLeases.Held;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Frees the leases of one shard whose heartbeats have ended. Every replica does so, not only the
 * leader's: the replica that has run longest knows first. The write names the revision that it
 * replaces, so it is refused after a further heartbeat. Thread-safe.
 */
final class LeaseExpiry {
  private static final int MAX_OPEN = 256;
  private static final Duration MOMENT = Duration.ofMillis(1);

  private final Shard shard;
  private final HeldLeases leases;

  /** The ids of the leases with a timer or a request. */
  private final Set<String> open = ConcurrentHashMap.newKeySet();

  LeaseExpiry(Shard shard) {
    this.shard = shard;
    this.leases = shard.link().leases();
  }

  /** Sets a timer for each lease that expires before the next tick, or could not be freed yet. */
  void tick(Duration untilNextTick) {
    for (Held lease : leases.all()) {
      Duration left = leases.timeLeft(lease);
      if (left.compareTo(untilNextTick) < 0 && open.size() < MAX_OPEN && open.add(lease.id())) {
        shard.schedule(
            left.isNegative() ? MOMENT : left.plus(MOMENT),
            () -> freeIfExpired(lease).whenComplete((done, failure) -> open.remove(lease.id())));
      }
    }
  }

  /** Reads first, as this replica may be behind, or may have a write that a recovery gave up. */
  private CompletionStage<?> freeIfExpired(Held lease) {
    if (!shard.isHere() || !leases.hasExpired(lease.id(), lease.state().getChange())) {
      return CompletableFuture.completedStage(null);
    }
    return shard
        .read(
            Query.newBuilder()
                .setState(ReadState.newBuilder().setPersistenceId(lease.id()))
                .build())
        .thenCompose(page ->
            page.getItemsCount() > 0
                    && page.getItems(0).getBytes().equals(lease.state().toByteString())
                ? shard.write(freeing(lease))
                : CompletableFuture.completedStage(null));
  }

  /** All replicas make the same command, which counts once and has no clock of theirs in it. */
  private static Command freeing(Held lease) {
    StateRecord last = lease.state();
    return Command.newBuilder()
        .setChangeState(
            ChangeState.newBuilder()
                .setPersistenceId(lease.id())
                .setRevision(last.getRevision() + 1)
                .setChange(~last.getChange())
                .setTimestamp(last.getTimestamp())
                .setState(last.getState().toBuilder().setPayload(HeldLeases.FREE.toByteString())))
        .build();
  }
}

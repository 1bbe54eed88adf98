package io.troupe.sharding.internal.node;

import io.troupe.sharding.internal.cluster.ring.RingClient;
import io.troupe.sharding.internal.cluster.ring.RingEvent;
import io.troupe.sharding.ring.Placement;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** The ring group as this node knows it. Thread-safe. */
public final class RingView {
  private final List<Consumer<Placement>> watchers = new CopyOnWriteArrayList<>();
  private volatile @Nullable RingClient client;
  private volatile @Nullable Placement newest;

  RingView() {}

  /** Follows the ring group from now on. Call it once. */
  void follow(RingClient ring, Consumer<RingEvent> onEvent) {
    client = ring;
    ring.watch(
        now -> {
          newest = now;
          watchers.forEach(watcher -> watcher.accept(now));
        },
        onEvent);
  }

  /** Gives a watcher each later placement, in order, on the thread of the ring's coordinator. */
  public void watch(Consumer<Placement> watcher) {
    watchers.add(watcher);
  }

  /** Returns which node holds which shard; empty before this node knows. */
  public Optional<Placement> placement() {
    return Optional.ofNullable(newest);
  }

  /** Returns this node's way to the ring group. Call it once there is a {@link #placement}. */
  public RingClient client() {
    return Objects.requireNonNull(client, "this node has not joined a Pekko Cluster yet");
  }

  /** See {@link RingClient#begunShards}. Call it once there is a {@link #placement}. */
  IntPredicate begunShards() {
    return client().begunShards();
  }

  /** Returns whether this node is known to have no replica of the ring group. */
  boolean lacksReplica() {
    RingClient joined = client;
    return joined != null && joined.replica().isAbsent();
  }
}

package io.troupe.sharding.internal.data.restore;

import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Backup;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.data.backup.format.Targets;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.restore.Load;
import io.troupe.sharding.internal.proto.restore.LoadStatus;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the restores that this node is asked for, one at a time, on a thread of its own.
 * Thread-safe.
 */
public final class Restores {
  private static final Logger LOG = LoggerFactory.getLogger(Restores.class);
  private static final Duration PLACEMENT_TIMEOUT = Duration.ofSeconds(30);

  private final ActorSystem<?> system;
  private final StoreNode store;
  private final AtomicReference<@Nullable Thread> running = new AtomicReference<>();

  public Restores(ActorSystem<?> system, StoreNode store) {
    this.system = system;
    this.store = store;
  }

  public CompletionStage<AdminResult<Backup>> start(
      URI source, BackupChoice choice, Consumer<Progress> progress) {
    CompletableFuture<AdminResult<Backup>> result = new CompletableFuture<>();
    Thread thread =
        new Thread(
            () -> {
              AdminResult<Backup> outcome =
                  new AdminResult.Unknown<>(
                      "the restore has failed: see the log of " + store.run().self());
              try {
                outcome = run(source, choice, progress);
              } catch (RuntimeException e) {
                LOG.error("The restore has failed. It goes on if it is called again", e);
              } finally {
                running.set(null);
                result.complete(outcome);
              }
            },
            system.name() + "-troupe-restore");
    if (!running.compareAndSet(null, thread)) {
      return CompletableFuture.completedStage(
          new AdminResult.Refused<>(
              "a restore is running on " + store.run().self() + " already: wait for its end"));
    }
    thread.setDaemon(true);
    thread.start();
    system.getWhenTerminated().thenRunAsync(thread::interrupt, Runnable::run);
    return result;
  }

  private AdminResult<Backup> run(URI source, BackupChoice choice, Consumer<Progress> progress) {
    AdminResult<Backup> result = null;
    try (BackupTarget target = Targets.open(source)) {
      Destination shards =
          new ClusterShards(within(store.shards().placed()), store.shards().maxObjectBytes());
      result =
          new Restore(
                  shards,
                  target,
                  () -> TimeUnit.MICROSECONDS.toMillis(store.run().currentMicros()),
                  progress)
              .run(choice, store.shards().restoreGate().isEnabled());
      if (result instanceof AdminResult.Done<Backup>) {
        within(store.shards().open());
      }
      return result;
    } catch (IOException e) {
      return Objects.requireNonNullElse(
          result, new AdminResult.Refused<>(String.valueOf(e.getMessage())));
    }
  }

  private Shards within(CompletionStage<Shards> shards) throws IOException {
    try {
      return shards.toCompletableFuture().get(PLACEMENT_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException(
          "node "
              + store.run().self()
              + " does not know where the shards are: start all founding nodes, or see its log",
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("this node is shutting down", e);
    }
  }

  private record ClusterShards(Shards known, int maxCommandBytes) implements Destination {
    @Override
    public int shards() {
      return known.all().size();
    }

    @Override
    public int shardOf(String persistenceId) {
      return known.numberOf(persistenceId);
    }

    @Override
    public CompletionStage<LoadStatus> status(int shard) {
      return known.all().get(shard).loadStatus();
    }

    @Override
    public CompletionStage<LoadStatus> load(int shard, Load step) {
      return known.all().get(shard).load(step);
    }
  }
}

package io.troupe.sharding.internal.journal;

import io.troupe.sharding.internal.client.Shard;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import scala.concurrent.AwaitPermission$;
import scala.concurrent.BlockContext$;

/** The Pekko extension with what the plugins of one ActorSystem share. Thread-safe. */
public final class Plugins implements Extension {
  /** Runs the plugins, and users' serializers and event adapters. */
  private static final String DISPATCHER = "troupe.sharding.plugin-dispatcher";

  /** Serializers of snapshots and states that may have a thread of their own at a time. */
  private static final int MAX_EXTRA_THREADS = 32;

  private static final ExtensionId<Plugins> ID =
      new ExtensionId<>() {
        @Override
        public Plugins createExtension(ActorSystem<?> system) {
          return new Plugins(system);
        }
      };

  private final StoreNode store;
  private final Executor executor;
  private final Recoveries recoveries = new Recoveries();
  private final Semaphore extraThreads = new Semaphore(MAX_EXTRA_THREADS);
  private final Claims claims;

  private Plugins(ActorSystem<?> system) {
    this.store = StoreNode.get(system);
    this.executor = system.dispatchers().lookup(DispatcherSelector.fromConfig(DISPATCHER));
    this.claims = new Claims(this);
  }

  public static Plugins get(org.apache.pekko.actor.ActorSystem system) {
    return ID.apply(Adapter.toTyped(system));
  }

  public StoreNode store() {
    return store;
  }

  /** Returns where users' code runs. No thread that consensus needs may run it. */
  public Executor executor() {
    return executor;
  }

  /** Runs a serializer, and lets the dispatcher start another thread for the other actors. */
  public <T> T mayTakeLong(Supplier<T> serializer) {
    if (!extraThreads.tryAcquire()) {
      return serializer.get();
    }
    try {
      return BlockContext$.MODULE$.current().blockOn(serializer::get, AwaitPermission$.MODULE$);
    } finally {
      extraThreads.release();
    }
  }

  public Recoveries recoveries() {
    return recoveries;
  }

  public Claims claims() {
    return claims;
  }

  /**
   * Returns the shard of a persistence id. Fails with {@link IllegalArgumentException} if the id is
   * too long.
   */
  public CompletionStage<Shard> shardOf(String persistenceId) {
    if (Shard.isTooLong(persistenceId)) {
      return CompletableFuture.failedFuture(
          new IllegalArgumentException(
              "the persistence id that begins with "
                  + persistenceId.substring(0, 40)
                  + " takes more than "
                  + Shard.MAX_ID_BYTES
                  + " bytes: use a shorter one"));
    }
    return store.shards().thenApply(shards -> shards.of(persistenceId));
  }

  /** Fails with {@link JournalException.NotContiguous} if the shard refuses the command. */
  public CompletionStage<Done> write(String persistenceId, Command.Builder command) {
    Command built = command.build();
    return shardOf(persistenceId).thenCompose(shard -> shard.write(built)).thenApply(Results::done);
  }

  /** Reads a page, and decodes it where users' code runs. */
  public <T> CompletionStage<T> read(
      String persistenceId,
      Query.Builder query,
      BooleanSupplier isAbandoned,
      Function<Page, T> decode) {
    Query built = query.build();
    return shardOf(persistenceId)
        .thenCompose(shard -> shard.read(built, isAbandoned))
        .thenApplyAsync(decode, executor);
  }
}

package io.troupe.sharding.internal.node.plugins.journal;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.plugin.Recoveries;
import io.troupe.sharding.internal.base.Measurements;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.base.RepeatedFailures;
import io.troupe.sharding.internal.base.ShardingDispatcher;
import io.troupe.sharding.internal.node.ShardAccess;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.rows.WriteRows;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.shard.client.Shard;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/** The Pekko extension with what the plugins of one ActorSystem share. Thread-safe. */
public final class Plugins implements Extension {
  private static final ExtensionId<Plugins> ID =
      new ExtensionId<>() {
        @Override
        public Plugins createExtension(ActorSystem<?> system) {
          StoreNode store = StoreNode.get(system);
          Plugins plugins = new Plugins(system, store.run(), store.shards());
          store.health().problems().add("the readers", plugins.readersBehind::problems);
          return plugins;
        }
      };

  private static final ExtensionId<Plugins> READING =
      new ExtensionId<>() {
        @Override
        public Plugins createExtension(ActorSystem<?> system) {
          StoreNode store = StoreNode.get(system);
          return new Plugins(system, store.run(), store.shards().forReading());
        }
      };

  /** Begins the ids of the plugins that only read. */
  public static final String READ_ONLY = "troupe-read-only";

  private final NodeRun run;
  private final ShardAccess access;
  private final Executor executor;
  private final Recoveries recoveries = new Recoveries();
  private final IdsFromPaths idsFromPaths;
  private final BlockedCallers callers;
  private final Claims claims;
  private final RepeatedFailures readersBehind;

  /** By the id of a plugin; only those of the warm-up. */
  private final Map<String, Plugins> diverted = new ConcurrentHashMap<>();

  private Plugins(ActorSystem<?> system, NodeRun run, ShardAccess access) {
    this.run = run;
    this.access = access;
    this.idsFromPaths =
        new IdsFromPaths(system.settings().config(), system.dynamicAccess().classLoader());
    this.callers = new BlockedCallers(system.scheduler());
    this.executor = system.dispatchers().lookup(ShardingDispatcher.USERS_CODE);
    this.claims = new Claims(this);
    this.readersBehind = new RepeatedFailures(1, run.clock());
  }

  public static Plugins get(org.apache.pekko.actor.ActorSystem system) {
    return ID.apply(Adapter.toTyped(system));
  }

  /** Returns what the plugins that only read work with. They also read a store that is closed. */
  static Plugins forReading(org.apache.pekko.actor.ActorSystem system) {
    Plugins shared = get(system);
    return shared.access.migrationGate().isEnabled()
        ? READING.apply(Adapter.toTyped(system))
        : shared;
  }

  /** Returns what the journal or snapshot store with this id works with. */
  static Plugins of(org.apache.pekko.actor.ActorSystem system, String pluginId) {
    Plugins shared = get(system);
    return pluginId.startsWith(READ_ONLY)
        ? forReading(system)
        : shared.diverted.getOrDefault(pluginId, shared);
  }

  /** Has plugins that have not started yet use other shards. Returns what they share. */
  public Plugins divert(
      ActorSystem<?> system, List<String> pluginIds, NodeRun otherRun, ShardAccess otherShards) {
    Plugins other = new Plugins(system, otherRun, otherShards);
    pluginIds.forEach(id -> diverted.put(id, other));
    return other;
  }

  public NodeRun run() {
    return run;
  }

  public ShardAccess shards() {
    return access;
  }

  /**
   * Returns where users' code runs. It may block there, which it may not on a thread of consensus.
   */
  Executor executor() {
    return executor;
  }

  /** Runs users' code on a caller's thread. If it blocks, another works for that dispatcher. */
  public <T> T mayBlock(Supplier<T> code) {
    return callers.run(code);
  }

  /** Returns a result to which callers may attach their code, and which fails with the cause. */
  public <T> CompletionStage<T> forCaller(CompletionStage<T> result) {
    return Results.unwrapped(result, executor);
  }

  /** Returns the queries that fail, as their offsets lie before the end of a copy. */
  public RepeatedFailures readersBehind() {
    return readersBehind;
  }

  IdsFromPaths idsFromPaths() {
    return idsFromPaths;
  }

  Recoveries recoveries() {
    return recoveries;
  }

  Claims claims() {
    return claims;
  }

  /** Returns the shard of a persistence id. Fails if {@link Names} refuses the id. */
  public CompletionStage<Shard> shardOf(String persistenceId) {
    try {
      Names.require("persistence id", persistenceId);
    } catch (IllegalArgumentException refused) {
      return CompletableFuture.failedFuture(refused);
    }
    return access.open().thenApply(shards -> shards.of(persistenceId));
  }

  /** Fails with {@link JournalException.NotContiguous} if the shard refuses the command. */
  public CompletionStage<Done> write(String persistenceId, Command.Builder command) {
    Command built = command.build();
    return shardOf(persistenceId).thenCompose(shard -> shard.write(built)).thenApply(Results::done);
  }

  /**
   * Completes when earlier leaders can write no more for entities of a type, if that can be had.
   */
  public CompletionStage<?> claimType(Shard shard, String type, long term) {
    return claims.takeType(shard, type, term);
  }

  /** Stores rows without an event or a state. Their source hears the end where users' code runs. */
  public void writeRows(Shard shard, WriteRows.Builder write, WithRows.Source source) {
    Command command =
        Command.newBuilder().setWriteRows(write.setRows(source.begin().orElseThrow())).build();
    shard
        .write(command)
        .thenApply(Results::done)
        .whenCompleteAsync((done, failure) -> source.end(failure), executor);
  }

  /** Makes a change of a durable state, and measures it as one event if anybody listens. */
  CompletionStage<Done> measured(String persistenceId, Supplier<CompletionStage<Done>> write) {
    if (!run.measurements().hasListeners()) {
      return write.get();
    }
    long startNanos = run.clock().getAsLong();
    CompletionStage<Done> written = write.get();
    written.whenComplete((done, failure) -> {
      Measurements.OfType type = run.measurements().ofPersistenceId(persistenceId);
      if (failure == null) {
        type.persisted(1, run.clock().getAsLong() - startNanos);
      } else {
        type.persistFailed();
      }
    });
    return written;
  }

  /** Reads a page, and decodes it where users' code runs. */
  public <T> CompletionStage<T> read(
      String persistenceId,
      Query.Builder query,
      BooleanSupplier isAbandoned,
      Function<Page, T> decode) {
    return read(persistenceId, query, isAbandoned).thenApplyAsync(decode, executor);
  }

  /** Reads a page. The stage may end on a thread of consensus. */
  CompletionStage<Page> read(
      String persistenceId, Query.Builder query, BooleanSupplier isAbandoned) {
    Query built = query.build();
    return shardOf(persistenceId).thenCompose(shard -> shard.read(built, isAbandoned));
  }
}

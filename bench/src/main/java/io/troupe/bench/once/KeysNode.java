package io.troupe.bench.once;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.bench.driver.ClosedLoop;
import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Nodes;
import io.troupe.bench.driver.ResourceUse;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.rows.CommandKey;
import io.troupe.sharding.internal.proto.rows.EntityKey;
import io.troupe.sharding.internal.proto.rows.ExpireReceipts;
import io.troupe.sharding.internal.proto.rows.KeyState;
import io.troupe.sharding.internal.proto.rows.ReadExpiring;
import io.troupe.sharding.internal.proto.rows.ReadKeys;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.persistence.typed.PersistenceId;

/**
 * The JVM of one store of {@link KeysBenchmark}: one node that holds all shards, and its callers.
 */
final class KeysNode implements ForkedJvm.Program, Wallet.Listener {
  private static final int CALLERS = 1_000;
  private static final long LOOK_NANOS = Duration.ofMillis(200).toNanos();

  /** A leader has receipts expire so often. */
  private static final Duration ROUND = Duration.ofSeconds(5);

  /** A line to the node is one of these, and a number of asks. */
  enum Request {
    START,
    ASK,
    ASK_AND_EXPIRE,
    SETTLE,
    CHECK
  }

  private final ClusterSpec spec;
  private final DayOfReceipts day;
  private final long asksInRound;
  private final AtomicLong asked = new AtomicLong();
  private final AtomicLong askedWithExpiry = new AtomicLong();
  private Nodes nodes;
  private ResourceUse counted;

  /** Founds the store, stops it, and fills its database with copies of a real receipt. */
  private KeysNode(Path directory, int keys) throws IOException {
    this.spec =
        new ClusterSpec(directory, ClusterSpec.onFreePorts(directory).ports().subList(0, 1));
    this.asksInRound = Math.max(1, keys / DayOfReceipts.DAY.dividedBy(ROUND));
    this.nodes = start(spec, this);
    deposit(0, "first").toCompletableFuture().join();
    EntityKey first =
        EntityKey.newBuilder()
            .setPersistenceId(idOf(0))
            .setKey(CommandKey.newBuilder().setGiven("first"))
            .build();
    Map<Integer, List<String>> ids =
        IntStream.range(0, CALLERS)
            .mapToObj(KeysNode::idOf)
            .collect(Collectors.groupingBy(shards()::numberOf));
    this.day = new DayOfReceipts(ids, keys / CALLERS, stateOf(first).getReceipt());
    Path database = ReplicaHost.get(nodes.system(0)).directory("shards");
    nodes.close();
    if (keys > 0) {
      day.writeTo(database);
    }
    this.counted = ResourceUse.now();
  }

  public static void main(String[] arguments) {
    ForkedJvm.shareTheCommonPool();
    int keys = Integer.parseInt(arguments[0]);
    System.exit(ForkedJvm.serve(directory -> new KeysNode(directory, keys)) ? 0 : 1);
  }

  private static Nodes start(ClusterSpec spec, Wallet.Listener listener) {
    String settings =
        """
        pekko.actor.provider = cluster
        pekko.actor.serialization-bindings { "%s" = jackson-cbor }
        pekko.cluster.seed-nodes = %s
        pekko.cluster.sharding.passivation.strategy = none
        pekko.persistence.journal.plugin = troupe.sharding.journal
        troupe.data-dir = "%s"
        troupe.sharding.replicas = 1
        troupe.sharding.entities.refuse-hopeless-asks = off
        """
            .formatted(Wallet.Cbor.class.getName(), spec.addresses("keys"), spec.directory());
    Nodes nodes = new Nodes(1, node -> Nodes.start("keys", spec.ports().get(node), settings));
    ReplicatedSharding.get(nodes.system(0))
        .init(
            Entity.of(
                Wallet.ONCE,
                it ->
                    Wallet.create(
                        PersistenceId.of(Wallet.ONCE.name(), it.getEntityId()), listener)),
            Wallet.EFFECTS);
    return nodes;
  }

  private static String idOf(int caller) {
    return PersistenceId.of(Wallet.ONCE.name(), String.valueOf(caller)).id();
  }

  private Shards shards() {
    return StoreNode.get(nodes.system(0)).shards().open().toCompletableFuture().join();
  }

  /** Counts all CPU time after the last answer, and so the compactions between two turns too. */
  @Override
  public MeasuredRun answer(String line) {
    List<String> words = List.of(line.split(" ", 2));
    int asks = Integer.parseInt(words.get(1));
    switch (Request.valueOf(words.get(0))) {
      case START -> restart();
      case ASK -> ask(asks, false);
      case ASK_AND_EXPIRE -> ask(asks, true);
      case SETTLE -> settle();
      case CHECK -> check();
    }
    ResourceUse before = counted;
    counted = ResourceUse.now();
    MeasuredRun run =
        new MeasuredRun(
                Map.of(Figure.CPU_MICROS, counted.minus(before).cpuNanos() / 1e3 / asks), line)
            .with(
                Figure.USED_MEBIBYTES,
                ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20);
    System.err.println(line + ": " + run.figures() + ", bytes to compact: " + debtBytes());
    return run;
  }

  /** Returns when the filters have all keys. */
  private void restart() {
    nodes = start(spec, this);
    day.keysThatExpireAfter(0).forEach(this::requireUsed);
    while (shards().all().stream().anyMatch(shard -> shard.link().status().hasSpaceToFree())) {
      Waiting.pause(LOOK_NANOS);
    }
  }

  /** Returns when LevelDB has no compaction due. */
  private void settle() {
    while (debtBytes() > 0) {
      Waiting.pause(LOOK_NANOS);
    }
  }

  private long debtBytes() {
    return StoreNode.get(nodes.system(0)).compactionDebtBytes();
  }

  private void ask(int asks, boolean expires) {
    List<Shard> shards = shards().all();
    AtomicLong left = new AtomicLong(asks);
    ClosedLoop.Done done =
        ClosedLoop.run(
            CALLERS,
            () -> left.getAndDecrement() > 0,
            (caller, number) -> {
              ThreadLocalRandom random = ThreadLocalRandom.current();
              CompletionStage<?> reply =
                  deposit(caller, new UUID(random.nextLong(), random.nextLong()).toString());
              return expires ? reply.thenCompose(any -> expireIfDue(shards)) : reply;
            });
    if (done.failures() > 0) {
      throw new IllegalStateException(done.failures() + " asks have failed");
    }
  }

  private CompletionStage<Wallet.Reply> deposit(int caller, String key) {
    asked.incrementAndGet();
    return ReplicatedSharding.get(nodes.system(0))
        .entityRefOnce(Wallet.ONCE, String.valueOf(caller), key)
        .ask(replyTo -> new Wallet.Deposit(1, replyTo), Wallets.TIMEOUT);
  }

  /** Makes the requests of a leader's round, by a clock that goes with the asks. */
  private CompletionStage<Void> expireIfDue(List<Shard> shards) {
    long count = askedWithExpiry.incrementAndGet();
    if (count % asksInRound != 0) {
      return CompletableFuture.allOf();
    }
    ReadExpiring.Builder first =
        ReadExpiring.newBuilder().setNow(day.expiryOf(count)).setUpToOffset(day.offset());
    return CompletableFuture.allOf(
        shards.stream()
            .map(shard -> expire(shard, first.build()).toCompletableFuture())
            .toArray(CompletableFuture<?>[]::new));
  }

  private static CompletionStage<?> expire(Shard shard, ReadExpiring query) {
    return shard
        .readRows(Query.newBuilder().setExpiring(query))
        .thenCompose(
            found -> {
              ExpireReceipts.Builder expire =
                  ExpireReceipts.newBuilder()
                      .addAllBatches(found.getExpiring().getBatchesList())
                      .setUpToOffset(query.getUpToOffset());
              return expire.getBatchesCount() == 0
                  ? CompletableFuture.completedStage(found)
                  : shard.write(Command.newBuilder().setExpireReceipts(expire).build());
            });
  }

  /** Throws unless stored keys count as used, and about as many have expired as were meant to. */
  private void check() {
    day.keysThatExpireAfter(askedWithExpiry.get()).forEach(this::requireUsed);
    long stored = shards().all().stream().mapToLong(shard -> shard.link().receipts().count()).sum();
    long expected = day.count() + asked.get() - askedWithExpiry.get();
    if (Math.abs(stored - expected) > 2 * asksInRound + CALLERS) {
      throw new IllegalStateException("the store has " + stored + " receipts, not " + expected);
    }
    System.gc();
  }

  private void requireUsed(EntityKey key) {
    if (!stateOf(key).getIsUsed()) {
      throw new IllegalStateException(
          "a stored key of " + key.getPersistenceId() + " counts as new");
    }
  }

  private KeyState stateOf(EntityKey key) {
    return shards()
        .of(key.getPersistenceId())
        .readRows(Query.newBuilder().setKeys(ReadKeys.newBuilder().addKeys(key)))
        .toCompletableFuture()
        .join()
        .getKeys()
        .getStates(0);
  }

  @Override
  public void credited(int caller) {}

  @Override
  public void rung() {}

  @Override
  public void close() {
    nodes.close();
  }
}

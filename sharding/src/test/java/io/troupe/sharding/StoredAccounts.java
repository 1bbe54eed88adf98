package io.troupe.sharding;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.GroupStatus;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadEvents;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Three nodes with accounts in all shards, and logs so short that only the state has them. */
final class StoredAccounts implements AutoCloseable {
  static final int NODES = 3;
  static final int ACCOUNTS = 30;
  private static final Duration PATIENCE = Nodes.PATIENCE.multipliedBy(3);
  private static final Duration ASK_TIMEOUT = Duration.ofSeconds(3);

  final Nodes nodes;
  private final Path directory;
  private final AtomicLongArray balances = new AtomicLongArray(ACCOUNTS);
  private final List<String> losses = new CopyOnWriteArrayList<>();

  StoredAccounts(Path directory, boolean useNative, String settings) {
    this.directory = directory;
    this.nodes =
        new Nodes(
            directory,
            NODES,
            """
            troupe.sharding {
              shards = 3
              state { native = %s, write-buffer-size = 64 KiB }
              raft { snapshot-after-bytes = 2 KiB, retained-bytes = 0 }
            }
            %s
            """
                .formatted(useNative, settings));
    IntStream.range(0, NODES).forEach(this::init);
  }

  private void init(int node) {
    ReplicatedSharding.get(nodes.system(node)).init(Account.entity());
  }

  /** Starts a node that was stopped. */
  void restart(int node, String settings) {
    nodes.restart(node, settings);
    init(node);
  }

  StoreNode store(int node) {
    return StoreNode.get(nodes.system(node));
  }

  List<Shard> shards(int node) {
    return Nodes.get(store(node).shards().open()).all();
  }

  /** Returns the directory of a node's state database. */
  Path stateOf(int node) {
    return directory.resolve(store(node).run().self().value()).resolve("shards");
  }

  List<String> problems(int node) {
    return store(node).health().now().orElseThrow().problems();
  }

  /** Deposits 1 in each account. Tells whether all were acknowledged in time. */
  CompletableFuture<Boolean> deposit(int node) {
    return deposit(node, shard -> true);
  }

  private CompletableFuture<Boolean> deposit(int node, IntPredicate inShard) {
    Shards shards = Nodes.get(store(node).shards().open());
    return CompletableFuture.allOf(
            IntStream.range(0, ACCOUNTS)
                .filter(id -> inShard.test(shards.numberOf("Account|a" + id)))
                .mapToObj(id -> deposit(node, id))
                .toArray(CompletableFuture<?>[]::new))
        .handle((done, failure) -> failure == null);
  }

  private CompletableFuture<Void> deposit(int node, int id) {
    long before = balances.get(id);
    return nodes
        .account(node, "a" + id)
        .<Long>ask(reply -> new Account.Deposit(1, reply), ASK_TIMEOUT)
        .thenAccept(
            balance -> {
              if (balance <= before) {
                losses.add("a" + id + " has " + balance + " after " + before);
              }
              balances.accumulateAndGet(id, balance, Math::max);
            })
        .toCompletableFuture();
  }

  /** Checks that all accounts come to take deposits, and that none has ever forgotten one. */
  void assertServed(int node) {
    assertServed(node, shard -> true);
  }

  /** Checks the same for the accounts in some shards. */
  void assertServed(int node, IntPredicate inShard) {
    await("all accounts answer node " + node, () -> Nodes.get(deposit(node, inShard)));
    assertThat(losses).isEmpty();
  }

  /** Deposits until no replica has the first deposits in its log. */
  void depositUntilCompacted() {
    depositUntilCompacted(IntStream.range(0, NODES).boxed().toList(), 2 * ACCOUNTS);
  }

  /** Deposits until the logs on these nodes begin after an index. */
  void depositUntilCompacted(List<Integer> running, long after) {
    await(
        "all logs are compacted",
        () -> {
          Nodes.get(deposit(running.get(0)));
          return running.stream()
              .flatMap(node -> shards(node).stream())
              .filter(Shard::isHere)
              .map(shard -> Nodes.get(shard.group().status()))
              .map(GroupStatus::snapshotIndex)
              .allMatch(index -> index > after);
        });
  }

  /** Checks that a node's own replicas come to have every deposit that was acknowledged. */
  void assertWhole(int node) {
    Shards shards = Nodes.get(store(node).shards().open());
    for (int id = 0; id < ACCOUNTS; id++) {
      String persistenceId = "Account|a" + id;
      Shard shard = shards.of(persistenceId);
      long balance = balances.get(id);
      await(
          "node " + node + " has all events of " + persistenceId,
          () -> eventsHere(shard, persistenceId) >= balance);
    }
  }

  /** Returns how many events of an id this node can read. */
  static long eventsHere(Shard shard, String persistenceId) {
    ReadEvents.Builder rest =
        ReadEvents.newBuilder().setPersistenceId(persistenceId).setTo(Long.MAX_VALUE);
    long events = 0;
    while (true) {
      Page page = Nodes.get(shard.readHere(Query.newBuilder().setEvents(rest).build()));
      if (page.getItemsCount() == 0) {
        return events;
      }
      events += page.getItemsCount();
      rest.setFrom(page.getItems(page.getItemsCount() - 1).getNumber() + 1);
    }
  }

  static void await(String what, BooleanSupplier isSo) {
    Waiting.until(what, PATIENCE, () -> Optional.of(true).filter(yes -> isSo.getAsBoolean()));
  }

  @Override
  public void close() {
    nodes.close();
  }
}

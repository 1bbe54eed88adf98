package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.GroupStatus;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.Account;
import io.troupe.rig.samples.Accounts;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadEvents;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Up to three nodes with accounts in all shards, and logs so short that only the state has them.
 */
final class StoredAccounts implements AutoCloseable {
  static final List<String> NODES = List.of("node-1", "node-2", "node-3");
  static final int ACCOUNTS = 30;

  private static final Duration ASK_TIMEOUT = Duration.ofSeconds(3);

  final Rig cluster;

  private final AtomicLongArray balances = new AtomicLongArray(ACCOUNTS);
  private final List<String> losses = new CopyOnWriteArrayList<>();

  StoredAccounts(Path directory, String settings) {
    this(directory, NODES.size(), settings);
  }

  StoredAccounts(Path directory, int size, String settings) {

    this.cluster =
        Rig.of(size, directory)
            .settings(
                """
                troupe.sharding {
                  state.write-buffer-size = 64 KiB
                  raft { snapshot-after-bytes = 2 KiB, retained-bytes = 0 }
                }
                %s
                """
                    .formatted(settings))
            .onStart(Accounts::init)
            .start();
  }

  StoreNode store(String node) {
    return StoreNode.get(cluster.system(node));
  }

  List<Shard> shards(String node) {
    return get(store(node).shards().open()).all();
  }

  /** Returns the directory of a node's state database. */
  Path stateOf(String node) {
    return cluster.directory(node).resolve("shards");
  }

  /** Returns the next node in a circle. */
  static String after(String node) {
    return NODES.get((NODES.indexOf(node) + 1) % NODES.size());
  }

  List<String> problems(String node) {
    return store(node).health().now().orElseThrow().problems();
  }

  /** Deposits 1 in each account. Tells whether all were acknowledged in time. */
  CompletableFuture<Boolean> deposit(String node) {
    return deposit(node, shard -> true);
  }

  private CompletableFuture<Boolean> deposit(String node, IntPredicate inShard) {
    Shards shards = get(store(node).shards().open());
    return CompletableFuture.allOf(
            IntStream.range(0, ACCOUNTS)
                .filter(id -> inShard.test(shards.numberOf("Account|a" + id)))
                .mapToObj(id -> deposit(node, id))
                .toArray(CompletableFuture<?>[]::new))
        .handle((done, failure) -> failure == null);
  }

  private CompletableFuture<Void> deposit(String node, int id) {
    long before = balances.get(id);
    return Accounts.ref(cluster.system(node), "a" + id)
        .<Long>ask(reply -> new Account.Deposit(1, reply), ASK_TIMEOUT)
        .thenAccept(balance -> {
          if (balance <= before) {
            losses.add("a" + id + " has " + balance + " after " + before);
          }
          balances.accumulateAndGet(id, balance, Math::max);
        })
        .toCompletableFuture();
  }

  /** Checks that all accounts come to take deposits, and that none has ever forgotten one. */
  void assertServed(String node) {
    assertServed(node, shard -> true);
  }

  /** Checks the same for the accounts in some shards. */
  void assertServed(String node, IntPredicate inShard) {
    until("all accounts answer " + node, () -> get(deposit(node, inShard)));
    assertThat(losses).isEmpty();
  }

  /** Deposits until no replica has the first deposits in its log. */
  void depositUntilCompacted() {
    depositUntilCompacted(NODES, 2 * ACCOUNTS);
  }

  /** Deposits until the logs on these nodes begin after an index. */
  void depositUntilCompacted(List<String> running, long after) {
    until(
        "all logs are compacted",
        () -> {
          get(deposit(running.get(0)));
          return running.stream()
              .flatMap(node -> shards(node).stream())
              .filter(Shard::isHere)
              .map(shard -> get(shard.group().status()))
              .map(GroupStatus::snapshotIndex)
              .allMatch(index -> index > after);
        });
  }

  /** Checks that a node's own replicas come to have every deposit that was acknowledged. */
  void assertWhole(String node) {
    Shards shards = get(store(node).shards().open());
    for (int id = 0; id < ACCOUNTS; id++) {
      String persistenceId = "Account|a" + id;
      Shard shard = shards.of(persistenceId);
      long balance = balances.get(id);
      until(
          node + " has all events of " + persistenceId,
          () -> eventsHere(shard, persistenceId) >= balance);
    }
  }

  /** Returns how many events of an id this node can read. */
  static long eventsHere(Shard shard, String persistenceId) {
    ReadEvents.Builder rest =
        ReadEvents.newBuilder().setPersistenceId(persistenceId).setTo(Long.MAX_VALUE);
    long events = 0;
    while (true) {
      Page page = get(shard.readHere(Query.newBuilder().setEvents(rest).build()));
      if (page.getItemsCount() == 0) {
        return events;
      }
      events += page.getItemsCount();
      rest.setFrom(page.getItems(page.getItemsCount() - 1).getNumber() + 1);
    }
  }

  @Override
  public void close() {
    cluster.close();
  }
}

package io.troupe.sharding;

import static io.troupe.sharding.StoredAccounts.NODES;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateOptions;
import io.troupe.persistence.state.StateDirectory;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Bits are flipped in the tables of the shards' database. */
@Tag("ci")
class DamagedStateTest {
  private static final String NO_SCAN = "troupe.sharding.state.scan-rate = 0";
  private static final String SCAN = "troupe.sharding.state.scan-interval = 1s";

  @TempDir Path directory;

  @Test
  void a_leader_that_reads_damage_gives_way_is_named_on_all_nodes_and_is_filled_again()
      throws IOException {
    try (StoredAccounts accounts = new StoredAccounts(directory, NO_SCAN)) {
      accounts.depositUntilCompacted();
      String leader = leaderOf(accounts.shards("node-1").get(0));
      NodeId name = accounts.store(leader).run().self();
      String other = StoredAccounts.after(leader);

      flipBits(accounts.stateOf(leader));

      CompletableFuture<Void> named =
          CompletableFuture.runAsync(
              () -> until("another node names it", () -> refilled(accounts, other).contains(name)),
              task -> new Thread(task).start());
      accounts.assertWhole(leader); // reads the damage, and is answered by the others
      get(named);
      accounts.assertServed(other);
      assertHealed(accounts);
    }
  }

  @Test
  @Tag("full")
  void damage_that_nobody_reads_is_found_on_two_nodes_at_once_and_both_are_filled()
      throws IOException {
    try (StoredAccounts accounts = new StoredAccounts(directory, SCAN)) {
      accounts.depositUntilCompacted();

      flipBits(accounts.stateOf("node-1"));
      flipBits(accounts.stateOf("node-2"));

      until(
          "both are damaged",
          () -> isRefilled(accounts, "node-1") && isRefilled(accounts, "node-2"));
      assertHealed(accounts);
      accounts.cluster.stop("node-3");
      accounts.assertWhole("node-1");
      accounts.assertWhole("node-2");
      accounts.assertServed("node-1");
    }
  }

  @Test
  @Tag("full")
  void a_damaged_state_stays_in_place_until_the_others_are_back() throws IOException {
    try (StoredAccounts accounts = new StoredAccounts(directory, SCAN)) {
      accounts.depositUntilCompacted();
      Path state = accounts.stateOf("node-1");
      NODES.forEach(accounts.cluster::stop);
      Files.writeString(state.resolve("db/CURRENT"), "damaged");

      accounts.cluster.startUnready("node-1");
      accounts.shards("node-1");

      until(
          "it waits for evidence",
          () -> accounts.problems("node-1").toString().contains("stays in place"));
      assertThat(accounts.problems("node-1").toString()).contains("CURRENT is damaged");
      assertThat(state.resolve("db/CURRENT")).hasContent("damaged");
      accounts.cluster.startUnready("node-2");
      accounts.cluster.startUnready("node-3");

      accounts.assertServed("node-2");
      assertHealed(accounts);
    }
  }

  @Test
  @Tag("full")
  void a_node_that_ends_while_its_state_is_set_aside_goes_on_with_that() throws IOException {
    try (StoredAccounts accounts = new StoredAccounts(directory, SCAN)) {
      accounts.depositUntilCompacted();
      Path first = accounts.stateOf("node-1");
      Path second = accounts.stateOf("node-2");
      accounts.cluster.stop("node-1");
      accounts.cluster.stop("node-2");
      Files.move(first.resolve("db"), first.resolve("damaged-1"));
      Files.move(second.resolve("db"), second.resolve("damaged-1"));
      Files.createFile(second.resolve("new")); // this node has also noted that its files are gone

      accounts.cluster.startUnready("node-1");
      accounts.cluster.startUnready("node-2");

      accounts.assertServed("node-3");
      assertHealed(accounts);
    }
  }

  @Test
  @Tag("full")
  void when_all_nodes_are_damaged_each_keeps_its_state_until_one_can_fill_the_others()
      throws IOException {
    try (StoredAccounts accounts = new StoredAccounts(directory, NO_SCAN)) {
      accounts.depositUntilCompacted();
      List<Path> states = stopAll(accounts);
      byte[] good = Files.readAllBytes(states.get(2).resolve("db/CURRENT"));
      for (Path state : states) {
        Files.writeString(state.resolve("db/CURRENT"), "damaged");
      }
      NODES.forEach(accounts.cluster::startUnready);
      NODES.forEach(accounts::shards);

      until(
          "health says that no state is whole",
          () -> accounts.problems("node-1").toString().contains("no node has a whole state"));
      assertThat(accounts.problems("node-1").toString()).doesNotContain("run `troupe recover`");
      assertThat(states).allSatisfy(state -> assertThat(state.resolve("damaged-1")).doesNotExist());
      Files.write(states.get(2).resolve("db/CURRENT"), good);

      accounts.assertServed("node-1");
      assertHealed(accounts);
    }
  }

  @Test
  @Tag("full")
  void two_nodes_with_damage_in_different_shards_fill_each_other_and_a_stale_third()
      throws IOException {
    try (StoredAccounts accounts = new StoredAccounts(directory, SCAN)) {
      accounts.assertServed("node-1");
      List<Path> states = NODES.stream().map(accounts::stateOf).toList();
      long stale =
          accounts.shards("node-1").stream()
              .mapToLong(shard -> get(shard.group().status()).lastIndex())
              .max()
              .orElseThrow();
      accounts.cluster.stop("node-1");
      accounts.depositUntilCompacted(
          List.of("node-2", "node-3"), stale + 30 * StoredAccounts.ACCOUNTS);
      accounts.cluster.stop("node-2");
      accounts.cluster.stop("node-3");
      damageOnly(0, states.get(1));
      damageOnly(2, states.get(2));

      List.of("node-2", "node-3", "node-1").forEach(accounts.cluster::startUnready);
      NODES.forEach(accounts::shards);

      accounts.assertServed("node-1");
      assertHealed(accounts);
    }
  }

  @Test
  @Tag("full")
  void the_last_node_serves_the_shards_that_its_damage_does_not_touch() throws IOException {
    try (StoredAccounts accounts = new StoredAccounts(directory, SCAN)) {
      accounts.depositUntilCompacted(NODES, 30 * StoredAccounts.ACCOUNTS);
      NodeId survivor = accounts.store("node-1").run().self();
      Path state = stopAll(accounts).get(0);
      damageOnly(1, state);
      accounts.cluster.startUnready("node-1");
      accounts.shards("node-1");
      until(
          "the damage is found", () -> accounts.problems("node-1").toString().contains("damaged"));

      get(ShardingAdmin.get(accounts.cluster.system("node-1")).recover(List.of(survivor)));

      until(
          "the node says why it keeps the shard",
          () ->
              accounts
                  .problems("node-1")
                  .toString()
                  .matches("(?s).*(confirmed a whole state of the shards \\[1]|is kept in).*"));
      accounts.assertServed("node-1", shard -> shard != 1);
    }
  }

  private static List<Path> stopAll(StoredAccounts accounts) {
    List<Path> states = NODES.stream().map(accounts::stateOf).toList();
    NODES.forEach(accounts.cluster::stop);
    return states;
  }

  /** Flips one bit in a table, at a place where that touches one shard and no other. */
  private static void damageOnly(int shard, Path state) throws IOException {
    moveIntoOwnTable(shard, state);
    for (Path table : tables(state)) {
      for (long at = 100; at < Files.size(table); at += 1024) {
        flipBit(table, at);
        if (IntStream.range(0, 3).allMatch(each -> isWhole(state, each) == (each != shard))) {
          return;
        }
        flipBit(table, at);
      }
    }
    throw new AssertionError("no block belongs to shard " + shard + " alone");
  }

  /** In a store as small as this one, each block of a table has rows of several shards. */
  private static void moveIntoOwnTable(int shard, Path state) throws IOException {
    byte[] from = new ShardKeys(shard).all();
    Map<byte[], byte[]> rows = new LinkedHashMap<>();
    try (StateDatabase database = StateDirectory.open(state, StateOptions.ofBuffer(64 << 10))) {
      database.scan(
          from,
          from,
          (key, value) -> {
            byte[] bytes = new byte[value.remaining()];
            value.get(bytes);
            rows.put(key.clone(), bytes);
            return true;
          });
      database.replace(from, new ShardKeys(shard + 1).all(), rows::forEach);
    }
  }

  private static boolean isWhole(Path state, int shard) {
    try {
      for (byte[] prefix : new ShardKeys(shard).prefixes()) {
        StateDirectory.verify(state, prefix);
      }
      return true;
    } catch (JournalException.Damaged | IOException damaged) {
      return false;
    }
  }

  @Test
  @Tag("full")
  void the_only_copy_stays_in_place_and_is_named() throws IOException {
    try (StoredAccounts accounts =
        new StoredAccounts(directory, SCAN + ", troupe.sharding.replicas = 1")) {
      accounts.depositUntilCompacted();

      flipBits(accounts.stateOf("node-1"));

      until(
          "the node names the damage",
          () -> accounts.problems("node-1").toString().contains("No other node has these shards"));
      assertThat(accounts.stateOf("node-1").resolve("damaged-1")).doesNotExist();
      assertThat(accounts.shards("node-1"))
          .filteredOn(Shard::isHere)
          .isNotEmpty()
          .allSatisfy(shard -> assertThat(get(shard.group().status()).lacksState()).isFalse());
    }
  }

  @Test
  @Tag("full")
  void a_replica_that_differs_from_the_others_with_sound_files_is_filled_again()
      throws IOException {
    try (StoredAccounts accounts =
        new StoredAccounts(directory, "troupe.sharding.state.compare-interval = 3s")) {
      accounts.depositUntilCompacted();
      String id = "Account|a7";
      String leader = leaderOf(get(accounts.store("node-1").shards().open()).of(id));
      String follower = StoredAccounts.after(leader);
      Path state = accounts.stateOf(follower);
      accounts.cluster.stop(follower);
      deleteKeysWith(id, state);

      accounts.cluster.startUnready(follower);
      accounts.shards(follower);
      until(
          "it is outvoted",
          () -> {
            get(accounts.deposit(leader));
            return isRefilled(accounts, follower);
          });

      accounts.assertServed(leader);
      assertHealed(accounts);
    }
  }

  private static void deleteKeysWith(String id, Path state) throws IOException {
    try (StateDatabase database = StateDirectory.open(state, StateOptions.ofBuffer(64 << 10))) {
      StateDatabase.Changes changes = new StateDatabase.Changes();
      database.scan(
          new byte[0],
          (key, value) -> {
            if (new String(key, StandardCharsets.ISO_8859_1).contains(id)) {
              changes.delete(key);
            }
            return true;
          });
      assertThat(changes.bytes()).isPositive();
      database.write(changes);
      long mark = database.mark();
      while (!database.isDurable(mark)) {
        database.write(changes); // until the write buffer is full
      }
    }
  }

  private static boolean lacksState(Shard shard) {
    return get(shard.group().status().handle((now, stopped) -> now != null && now.lacksState()));
  }

  private static String leaderOf(Shard shard) {
    until(
        "the preferred leader leads",
        () -> shard.leader().equals(Optional.of(shard.preferredLeader())));
    return shard.preferredLeader().value();
  }

  private static List<NodeId> refilled(StoredAccounts accounts, String node) {
    return accounts.store(node).health().now().orElseThrow().refilled();
  }

  private static boolean isRefilled(StoredAccounts accounts, String node) {
    return refilled(accounts, node).contains(accounts.store(node).run().self());
  }

  private static void assertHealed(StoredAccounts accounts) {
    for (String node : NODES) {
      until(node + " sees no problem", () -> accounts.problems(node).isEmpty());
      assertThat(accounts.stateOf(node).resolve("damaged-1")).doesNotExist();
      assertThat(accounts.shards(node)).noneMatch(DamagedStateTest::lacksState);
      accounts.assertWhole(node);
    }
  }

  /** Flips a bit in each kilobyte of the first half of each table, where its entries are. */
  static void flipBits(Path state) throws IOException {
    for (Path table : tables(state)) {
      for (long at = 100; at < Files.size(table) / 2; at += 1024) {
        flipBit(table, at);
      }
    }
  }

  private static List<Path> tables(Path state) throws IOException {
    try (Stream<Path> files = Files.list(state.resolve("db"))) {
      List<Path> tables =
          files.filter(file -> file.toString().matches(".*\\.(sst|ldb)")).sorted().toList();
      assertThat(tables).isNotEmpty();
      return tables;
    }
  }

  private static void flipBit(Path table, long at) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(table.toFile(), "rw")) {
      file.seek(at);
      int old = file.read();
      file.seek(at);
      file.write(old ^ 1);
    }
  }
}

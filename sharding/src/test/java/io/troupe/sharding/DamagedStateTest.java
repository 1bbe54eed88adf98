package io.troupe.sharding;

import static io.troupe.sharding.StoredAccounts.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.client.Shard;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Bits are flipped in the tables of the shards' database. */
class DamagedStateTest {
  private static final String NO_SCAN = "troupe.sharding.state.scan-rate = 0";
  private static final String SCAN = "troupe.sharding.state.scan-interval = 1s";

  @TempDir Path directory;

  @Test
  void a_leader_that_reads_damage_gives_way_is_named_on_all_nodes_and_is_filled_again()
      throws IOException {
    damageLeader(true);
  }

  @Test
  @Tag("soak")
  void it_does_so_on_the_java_engine() throws IOException {
    damageLeader(false);
  }

  private void damageLeader(boolean useNative) throws IOException {
    try (StoredAccounts accounts = new StoredAccounts(directory, useNative, NO_SCAN)) {
      accounts.depositUntilCompacted();
      int leader = leaderOf(accounts, accounts.shards(0).get(0));
      NodeId name = accounts.store(leader).self();
      int other = (leader + 1) % StoredAccounts.NODES;

      flipBits(accounts.stateOf(leader));

      CompletableFuture<Void> named =
          CompletableFuture.runAsync(
              () -> await("another node names it", () -> refilled(accounts, other).contains(name)),
              task -> new Thread(task).start());
      accounts.assertWhole(leader); // reads the damage, and is answered by the others
      Nodes.get(named);
      accounts.assertServed(other);
      assertHealed(accounts);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("soak")
  void damage_that_nobody_reads_is_found_on_two_nodes_at_once_and_both_are_filled(boolean useNative)
      throws IOException {
    try (StoredAccounts accounts = new StoredAccounts(directory, useNative, SCAN)) {
      accounts.depositUntilCompacted();

      flipBits(accounts.stateOf(0));
      flipBits(accounts.stateOf(1));

      await("both are damaged", () -> isRefilled(accounts, 0) && isRefilled(accounts, 1));
      assertHealed(accounts);
      accounts.nodes.stop(2);
      accounts.assertWhole(0);
      accounts.assertWhole(1);
      accounts.assertServed(0);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("soak")
  void a_damaged_state_stays_in_place_until_the_others_are_back(boolean useNative)
      throws IOException {
    try (StoredAccounts accounts = new StoredAccounts(directory, useNative, SCAN)) {
      accounts.depositUntilCompacted();
      Path state = accounts.stateOf(0);
      IntStream.range(0, StoredAccounts.NODES).forEach(accounts.nodes::stop);
      Files.writeString(state.resolve("db/CURRENT"), "damaged");

      accounts.restart(0, "");
      accounts
          .shards(0)
          .forEach(shard -> assertThat(shard.group().status()).failsWithin(Nodes.PATIENCE));
      assertThat(accounts.problems(0).toString()).contains("CURRENT is damaged", "stays in place");
      assertThat(state.resolve("db/CURRENT")).hasContent("damaged");
      accounts.restart(1, "");
      accounts.restart(2, "");

      accounts.assertServed(1);
      assertHealed(accounts);
    }
  }

  @Test
  @Tag("soak")
  void a_node_that_ends_while_its_state_is_set_aside_goes_on_with_that() throws IOException {
    try (StoredAccounts accounts = new StoredAccounts(directory, true, SCAN)) {
      accounts.depositUntilCompacted();
      Path first = accounts.stateOf(0);
      Path second = accounts.stateOf(1);
      accounts.nodes.stop(0);
      accounts.nodes.stop(1);
      Files.move(first.resolve("db"), first.resolve("damaged-1"));
      StateDatabase.setAside(second, "damaged-1");

      accounts.restart(0, "");
      accounts.restart(1, "");

      accounts.assertServed(2);
      assertHealed(accounts);
    }
  }

  @Test
  @Tag("soak")
  void when_all_nodes_are_damaged_the_last_keeps_its_state_and_fills_the_others_once_it_can()
      throws IOException {
    try (StoredAccounts accounts = new StoredAccounts(directory, true, NO_SCAN)) {
      accounts.depositUntilCompacted();
      List<Integer> all = List.of(0, 1, 2);
      List<Path> states = all.stream().map(accounts::stateOf).toList();
      all.forEach(accounts.nodes::stop);
      List<byte[]> good = new ArrayList<>();
      for (Path state : states) {
        good.add(Files.readAllBytes(state.resolve("db/CURRENT")));
        Files.writeString(state.resolve("db/CURRENT"), "damaged");
      }

      all.forEach(node -> accounts.restart(node, ""));
      all.forEach(accounts::shards);
      await(
          "two nodes wait for the third",
          () ->
              refilled(accounts, 0).size() == 3
                  && all.stream().filter(node -> lacksState(accounts.shards(node).get(0))).count()
                      == 2);

      List<Integer> last =
          all.stream()
              .filter(node -> !Files.exists(states.get(node).resolve("damaged-1")))
              .toList();
      assertThat(last).hasSize(1);
      Files.write(states.get(last.get(0)).resolve("db/CURRENT"), good.get(last.get(0)));
      accounts.assertServed(0);
      assertHealed(accounts);
    }
  }

  @Test
  @Tag("soak")
  void the_only_copy_stays_in_place_and_is_named() throws IOException {
    try (StoredAccounts accounts =
        new StoredAccounts(directory, true, SCAN + ", troupe.sharding.replicas = 1")) {
      accounts.depositUntilCompacted();

      flipBits(accounts.stateOf(0));

      await(
          "the node names the damage",
          () -> accounts.problems(0).toString().contains("No other node has these shards"));
      assertThat(accounts.stateOf(0).resolve("damaged-1")).doesNotExist();
      assertThat(accounts.shards(0))
          .filteredOn(Shard::isHere)
          .isNotEmpty()
          .allSatisfy(
              shard -> assertThat(Nodes.get(shard.group().status()).lacksState()).isFalse());
    }
  }

  @Test
  @Tag("soak")
  void a_replica_that_differs_from_the_others_with_sound_files_is_filled_again()
      throws IOException {
    try (StoredAccounts accounts =
        new StoredAccounts(directory, true, "troupe.sharding.state.compare-interval = 3s")) {
      accounts.depositUntilCompacted();
      String id = "Account|a7";
      int leader = leaderOf(accounts, Nodes.get(accounts.store(0).shards()).of(id));
      int follower = (leader + 1) % StoredAccounts.NODES;
      Path state = accounts.stateOf(follower);
      accounts.nodes.stop(follower);
      deleteKeysWith(id, state);

      accounts.restart(follower, "");
      accounts.shards(follower);
      await(
          "it is outvoted",
          () -> {
            Nodes.get(accounts.deposit(leader));
            return isRefilled(accounts, follower);
          });

      accounts.assertServed(leader);
      assertHealed(accounts);
    }
  }

  private static void deleteKeysWith(String id, Path state) throws IOException {
    try (StateDatabase database = StateDatabase.open(state, true, 64 << 10)) {
      StateDatabase.Changes changes = new StateDatabase.Changes();
      database.scan(
          new byte[0],
          (key, value) -> {
            if (new String(key, StandardCharsets.ISO_8859_1).contains(id)) {
              changes.delete(key);
            }
            return true;
          });
      assertThat(changes.size()).isPositive();
      database.write(changes);
      long mark = database.mark();
      while (!database.isDurable(mark)) {
        database.write(changes); // until the write buffer is full
      }
    }
  }

  private static boolean lacksState(Shard shard) {
    return Nodes.get(
        shard.group().status().handle((now, stopped) -> now != null && now.lacksState()));
  }

  private static int leaderOf(StoredAccounts accounts, Shard shard) {
    await(
        "the preferred leader leads",
        () -> shard.leader().equals(Optional.of(shard.preferredLeader())));
    return IntStream.range(0, StoredAccounts.NODES)
        .filter(node -> accounts.store(node).self().equals(shard.preferredLeader()))
        .findFirst()
        .orElseThrow();
  }

  private static List<NodeId> refilled(StoredAccounts accounts, int node) {
    return accounts.store(node).health().orElseThrow().refilled();
  }

  private static boolean isRefilled(StoredAccounts accounts, int node) {
    return refilled(accounts, node).contains(accounts.store(node).self());
  }

  private static void assertHealed(StoredAccounts accounts) {
    for (int each = 0; each < StoredAccounts.NODES; each++) {
      int node = each;
      await("node " + node + " sees no problem", () -> accounts.problems(node).isEmpty());
      assertThat(accounts.stateOf(node).resolve("damaged-1")).doesNotExist();
      assertThat(accounts.shards(node)).noneMatch(DamagedStateTest::lacksState);
      accounts.assertWhole(node);
    }
  }

  /** Flips a bit in each kilobyte of the first half of each table, where its entries are. */
  static void flipBits(Path state) throws IOException {
    List<Path> tables;
    try (Stream<Path> files = Files.list(state.resolve("db"))) {
      tables = files.filter(file -> file.toString().matches(".*\\.(sst|ldb)")).toList();
    }
    assertThat(tables).isNotEmpty();
    for (Path table : tables) {
      try (RandomAccessFile file = new RandomAccessFile(table.toFile(), "rw")) {
        for (long at = 100; at < file.length() / 2; at += 1024) {
          file.seek(at);
          int old = file.read();
          file.seek(at);
          file.write(old ^ 1);
        }
      }
    }
  }
}

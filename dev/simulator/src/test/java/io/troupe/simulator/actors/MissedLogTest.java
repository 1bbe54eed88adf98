package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.troupe.actors.GroupStatus;
import io.troupe.actors.spi.HostedGroup;
import io.troupe.actors.spi.Surroundings;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.raft.RaftMessage;
import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.simulator.Loss;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import troupe.shaded.protobuf.ByteString;

/** I100 and L100: a node was away, and gets what it has missed, or else copies that end. */
@Steps.Given(
    settings =
        """
        troupe.raft.snapshot-chunk-bytes = 4KiB
        troupe.sharding.raft.snapshot-after-bytes = 2KiB
        as-default.troupe.sharding.raft { retained-bytes = 1KiB, max-log-bytes = 16KiB }
        """)
class MissedLogTest extends StoreSteps {
  private static final long GIB = 1L << 30;
  private static final Duration FORGOTTEN = Duration.ofSeconds(40);

  /** The snapshots of which a chunk was sent, for each shard. */
  private final Map<GroupId, Set<Object>> copies = new HashMap<>();

  private final Random random = new Random(1);
  private int ids;
  private int leader;
  private int away;
  private int other;

  @Override
  String watchedGroup() {
    return "shard-0";
  }

  @Override
  void prepare() {
    world.lose(parcel -> {
      parcel.forEachRaftMessage((group, message) -> {
        if (message instanceof RaftMessage.InstallSnapshot chunk
            && group.value().startsWith("shard")) {
          Object name = chunk.file().stream() == 0 ? chunk.file() : chunk.file().stream();
          copies.computeIfAbsent(group, first -> new HashSet<>()).add(name);
        }
      });
      return false;
    });
    leader = world.leader().orElseThrow();
    away = (leader + 1) % 3;
    other = 3 - leader - away;
  }

  @Test
  @Tag("ci")
  void a_node_that_has_missed_a_tenth_gets_no_copy() {
    fillAndMiss(20);
    assertThat(keeps(leader)).isTrue();

    comeBack();

    assertThat(copies).isEmpty();
    world.pass(Duration.ofSeconds(2));
    assertThat(List.of(leader, other)).as("the log goes once it was sent").noneMatch(this::keeps);
  }

  @ParameterizedTest
  @Tag("full")
  @ValueSource(booleans = {false, true})
  void nor_does_it_from_a_new_leader_or_after_a_power_loss(boolean losesPower) {
    fillAndMiss(10);
    if (losesPower) {
      world.node(leader).crash(Loss.EVERYTHING);
      world.node(other).crash(Loss.EVERYTHING);
      world.node(leader).restart();
      world.node(other).restart();
    } else {
      world.transferLeadership(leader, other);
    }
    world.pass(Duration.ofSeconds(10));
    write(10, leader);

    comeBack();

    assertThat(copies).isEmpty();
  }

  @Test
  @Tag("full")
  void nor_does_the_leader_that_was_killed() {
    write(200, leader);
    world.kill(leader);
    away = leader;
    leader = other;
    world.pass(FORGOTTEN);
    write(20, leader);

    comeBack();

    assertThat(copies).isEmpty();
  }

  @Test
  @Tag("full")
  void a_node_that_has_missed_a_half_gets_one_copy() {
    fillAndMiss(200);
    assertThat(List.of(leader, other)).noneMatch(this::keeps);

    comeBack();

    assertOneCopyOf(1);
  }

  /** Else a node that is filled would need room for all its shards twice. */
  @Test
  @Tag("ci")
  void the_file_of_a_copy_goes_although_nothing_is_written_afterwards() {
    fillAndMiss(200);

    comeBack();
    world.pass(Duration.ofSeconds(20));

    assertOneCopyOf(1);
    assertThat(world.all().get(away).snapshotFiles())
        .noneMatch(file -> file.getParent().endsWith("shard-0"));
    world.node(away).crash(Loss.EVERYTHING);
    comeBack();
    assertOneCopyOf(1);
  }

  @Test
  @Tag("full")
  @OwnWorld
  void retained_bytes_that_a_user_has_set_are_all_that_is_kept() {
    String own =
        "as-default.troupe.sharding.raft.retained-bytes = null,"
            + " troupe.sharding.raft.retained-bytes = 1KiB";
    run(
        3,
        own,
        () -> {
          fillAndMiss(20);
          comeBack();
          assertOneCopyOf(1);
        });
  }

  @Test
  @Tag("full")
  @Given(settings = StoreWorld.WITH_VOLUMES)
  void the_log_gives_way_to_a_disk_that_fills_although_nothing_is_written() {
    fillAndMiss(20);

    world.setVolume(other, new Surroundings.Volume(3 * GIB, 100 * GIB));
    world.pass(Duration.ofSeconds(2));
    assertThat(keeps(other)).isFalse();
    assertThat(keeps(leader)).isTrue();
    world.setVolume(leader, new Surroundings.Volume(3 * GIB, 100 * GIB));
    world.pass(Duration.ofSeconds(2));
    assertThat(keeps(leader)).isFalse();

    comeBack();
    assertOneCopyOf(1);
  }

  @Test
  @Tag("full")
  void the_log_gives_way_to_an_erasure() {
    fillAndMiss(20);
    long index = status(leader).commitIndex();

    for (int node : List.of(leader, other)) {
      for (int look = 0; !world.get(shard(node, 0).dropLogUpTo(index)); look++) {
        assertThat(look).isLessThan(60);
        world.pass(Duration.ofMillis(250));
      }
      assertThat(keeps(node)).isFalse();
    }

    comeBack();
    assertOneCopyOf(1);
  }

  @Test
  @Tag("ci")
  void a_copy_ends_although_more_than_max_log_bytes_is_written_meanwhile() {
    fillAndMiss(200);
    world.node(away).restart();
    world.narrow(away, 20_000);

    Set<String> said = new TreeSet<>();
    for (int second = 0; second < 40; second++) {
      write(1, leader);
      write(1, leader);
      world.pass(Duration.ofMillis(600));
      said.addAll(world.problemsAt(leader));
    }

    awaitEqualStates();
    assertOneCopyOf(1);
    assertThat(said).anyMatch(it -> it.matches(".*1 under way.* 1 MiB and \\d+ s remain.*"));
  }

  @Test
  @Tag("full")
  @Given(settings = "troupe.sharding.shards = 7")
  void copies_take_turns() {
    world.kill(away);
    world.pass(FORGOTTEN);
    for (int shard = 0; shard < 7; shard++) {
      write(shard, 40, leader);
    }
    world.node(away).restart();
    world.narrow(away, 20_000);

    world.await(
        "not all copies begin",
        () -> {
          long ended =
              copies.keySet().stream()
                  .map(group -> Integer.parseInt(group.value().substring("shard-".length())))
                  .filter(shard -> applied(away, shard) >= 40)
                  .count();
          assertThat(copies.size() - ended).as("copies at once").isLessThanOrEqualTo(2);
          return copies.size() == 7;
        });

    awaitEqualStates();
    assertOneCopyOf(7);
  }

  @ParameterizedTest
  @Tag("full")
  @ValueSource(ints = {1, 3, 6, 9, 12})
  void a_copy_ends_after_a_power_loss_or_under_a_new_leader(int second) {
    fillAndMiss(200);
    world.node(away).restart();
    world.narrow(away, 40_000);
    world.pass(Duration.ofSeconds(second));

    int struck = second % 2 == 0 ? leader : away;
    world.node(struck).crash(Loss.SUFFIX);
    world.node(struck).restart();
    world.pass(Duration.ofSeconds(5));
    write(10, other);

    awaitEqualStates();
  }

  @Test
  @Tag("ci")
  void no_command_is_advised_while_a_lost_disk_is_filled_and_the_log_names_each_copy() {
    write(200, leader);
    world.kill(away);
    world.node(away).wipe();
    world.node(away).restart();
    world.narrow(away, 20_000);

    List<String> logged =
        Warnings.of(
            "io.troupe.actors.internal.group.snapshot.SnapshotActor",
            Level.INFO,
            lines -> {
              for (int look = 0; !said().contains("receives snapshots"); look++) {
                assertThat(look).as("looks until a copy is shown").isLessThan(40);
                world.pass(Duration.ofMillis(500));
              }
              assertThat(said()).contains("is being rebuilt").doesNotContain("nodes replace");
              awaitEqualStates();
            });

    assertThat(logged).singleElement().asString().matches("group shard-0: .* snapshot of 1 MiB.*");
  }

  private String said() {
    return world.problemsAt(leader).toString();
  }

  /** Writes 200 pieces, and so many more while a node is away. */
  private void fillAndMiss(int pieces) {
    write(200, leader);
    world.kill(away);
    world.pass(FORGOTTEN);
    write(pieces, leader);
    world.pass(Duration.ofSeconds(10));
  }

  private void comeBack() {
    world.node(away).restart();
    awaitEqualStates();
  }

  private void awaitEqualStates() {
    world.pass(Duration.ofSeconds(5));
    for (int number = 0; number < world.shardsAt(leader).size(); number++) {
      int shard = number;
      long index = world.get(shard(leader, shard).status()).commitIndex();
      for (int look = 0; world.get(shard(away, shard).status()).commitIndex() < index; look++) {
        assertThat(look).as("seconds until shard %d has caught up", shard).isLessThan(60);
        world.pass(Duration.ofSeconds(1));
      }
    }
    awaitHolders(3);
  }

  private void assertOneCopyOf(int shards) {
    assertThat(copies).hasSize(shards).allSatisfy((group, files) -> assertThat(files).hasSize(1));
  }

  /** Returns whether the journal has much more of shard 0 than it usually has. */
  private boolean keeps(int node) {
    return world.framesInJournal(node, "shard-0") > 10;
  }

  private long applied(int node, int shard) {
    return world.all().get(node).stateDisk().appliedIndex(shard);
  }

  private void write(int pieces, int node) {
    write(0, pieces, node);
  }

  /** A piece takes about 1 KB of the log. */
  private void write(int shard, int pieces, int node) {
    for (int piece = 0; piece < pieces; piece++) {
      String id;
      do {
        id = "id" + ids++;
      } while (world.shards(node).numberOf(id) != shard);
      writeRandomEvents(node, id);
      world.pass(Duration.ofMillis(200));
    }
  }

  /** Random bytes take as much room in a block as in the log. */
  private void writeRandomEvents(int node, String id) {
    Append.Builder append = Append.newBuilder().setPersistenceId(id);
    for (int number = 1; number <= 4; number++) {
      byte[] payload = new byte[220];
      random.nextBytes(payload);
      append
          .addEventsBuilder()
          .setSequenceNr(number)
          .getEventBuilder()
          .setPayload(ByteString.copyFrom(payload));
    }
    Command command = Command.newBuilder().setAppend(append).build();
    assertThat(world.get(world.shards(node).of(id).write(command)).hasDone()).isTrue();
  }

  private GroupStatus status(int node) {
    return world.get(shard(node, 0).status());
  }

  private HostedGroup<?, ?, ?> shard(int node, int number) {
    return world.shardsAt(node).get(number).group();
  }
}

package io.troupe.actors.internal.upgrade;

import static io.troupe.actors.internal.upgrade.OldGroup.VOTERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.protocols.Frame;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.raft.RaftReplica;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Groups of release 468f6c9 go on, whatever the lengths and compactions of their logs. */
class LogWithoutMembersTest {
  private static final long SEED = Long.getLong("seed", 1);
  private static final int RUNS = Integer.getInteger("runs", 40);
  private static final NodeId NEW = new NodeId("d");

  @TempDir Path directory;

  private void forSeeds(BiConsumer<OldGroup, Random> run) {
    for (long seed = SEED; seed < SEED + RUNS; seed++) {
      Random random = new Random(seed);
      try {
        run.accept(new OldGroup(random, directory), random);
      } catch (AssertionError | RuntimeException failed) {
        throw new AssertionError("-Dseed=" + seed, failed);
      }
    }
  }

  /** The number and the name are stored by later compactions, so they must never change. */
  @Test
  void all_replicas_derive_the_same_members_and_number_and_the_name_that_these_expect() {
    forSeeds((group, random) -> {
      for (NodeId node : VOTERS) {
        Path own = directory.resolve(node.value()).resolve("first-members");
        if (random.nextInt(20) == 0) {
          own.toFile().delete();
        }
        RaftReplica replica = group.start(node, VOTERS);

        assertThat(replica.members().encode().sharedArray())
            .asString()
            .isEqualTo("562951308877620 SETTLED a,b,c a,b,c a=1,b=1,c=1");
        assertThat(replica.header().log()).isOne();
      }
    });
  }

  @Test
  void any_majority_goes_on_with_all_that_was_committed_through_restarts_and_compactions() {
    forSeeds((group, random) -> {
      List<NodeId> order = new ArrayList<>(VOTERS);
      Collections.shuffle(order, random);
      group.start(order.get(0), VOTERS);
      group.start(order.get(1), VOTERS);
      group.commitOnAll();
      for (int round = 0; round < 4; round++) {
        NodeId node = order.get((2 + round) % 3);
        RaftReplica replica = group.start(node, VOTERS);
        group.commitOnAll();
        if (random.nextBoolean()) {
          long index = replica.commitIndex();
          group.give(node, new RaftInput.SnapshotTaken(replica.log().before(index + 1), 0));
          group.give(node, new RaftInput.ShortenLog(random.nextInt(200)));
        }
      }

      assertThat(group.running.values().stream().map(RaftReplica::members).distinct()).hasSize(1);
    });
  }

  @Test
  void a_lost_disk_elects_nobody_who_lacks_committed_entries_and_counts_once_it_is_renewed() {
    forSeeds((group, random) -> {
      NodeId lost = group.byLength.get(1);
      group.loseDisk(lost);
      group.start(lost, VOTERS);
      group.start(group.byLength.get(2), VOTERS);
      for (int step = 0; step < 1_000; step++) {
        group.step();
        assertThat(group.leader()).isEmpty();
      }

      group.start(group.byLength.get(0), VOTERS);
      group.commitOnAll();
      long newLog = group.start(lost, VOTERS).header().log();
      assertThat(newLog).as("the name of a new log with old entries").isGreaterThan(1);
      change(
          group,
          new RaftInput.ChangeMembers(1, List.of(), Optional.of(lost), List.of()),
          members -> members.logOf(lost) == newLog);
      group.running.remove(group.byLength.get(0));
      group.commitOnAll();
    });
  }

  @Test
  void a_new_member_learns_the_first_members_from_the_log_and_not_from_its_configuration() {
    forSeeds((group, random) -> {
      VOTERS.forEach(node -> group.start(node, VOTERS));
      RaftReplica joined = group.start(NEW, VOTERS.subList(0, 1));
      List<NodeId> all = List.of(VOTERS.get(0), VOTERS.get(1), VOTERS.get(2), NEW);

      change(
          group,
          new RaftInput.ChangeMembers(1, all, Optional.empty(), List.of()),
          members -> members.voters().equals(all));

      assertThat(
              joined.log().start().index() > 0
                  || joined.log().frames().get(0).kind() == Frame.Kind.MEMBERS)
          .isTrue();
      assertThat(joined.members()).isEqualTo(group.start(VOTERS.get(0), VOTERS).members());
    });
  }

  private static void change(OldGroup group, RaftInput change, Predicate<Members> isDone) {
    Predicate<Members> isSettled = isDone.and(members -> members.stage() == Members.Stage.SETTLED);
    group.runUntil(() -> {
      group
          .leader()
          .filter(leader -> {
            Members now = Optional.ofNullable(group.running.get(leader)).orElseThrow().members();
            return now.stage() == Members.Stage.SETTLED && !isDone.test(now);
          })
          .ifPresent(leader -> group.give(leader, change));
      return group.running.values().stream()
          .allMatch(replica -> isSettled.test(replica.committedMembers()));
    });
  }

  @Test
  void a_later_change_of_the_configuration_does_not_change_the_members() {
    OldGroup group = new OldGroup(new Random(SEED), directory);
    NodeId node = VOTERS.get(0);
    Members first = group.start(node, VOTERS).members();

    assertThat(group.start(node, List.of(node)).members()).as("-Dseed=%d", SEED).isEqualTo(first);
  }

  @Test
  void other_voters_give_another_group_and_voters_without_the_node_are_refused() {
    OldGroup group = new OldGroup(new Random(SEED), directory);

    assertThat(group.start(VOTERS.get(0), VOTERS.subList(0, 2)).header().group())
        .isNotEqualTo(group.start(VOTERS.get(1), VOTERS).header().group());
    assertThatThrownBy(() -> group.start(VOTERS.get(2), VOTERS.subList(0, 2)))
        .hasMessageContaining("troupe.groups.g.voters = [a, b] lacks node c");
  }
}

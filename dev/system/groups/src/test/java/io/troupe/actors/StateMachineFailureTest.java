package io.troupe.actors;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.actors.Outcome.Reason;
import io.troupe.actors.Outcome.Rejected;
import io.troupe.actors.Outcome.Unknown;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.group.log.LogReply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What becomes of a group, and of those who wait, when user code throws. */
@Tag("ci")
class StateMachineFailureTest {
  @TempDir Path directory;

  @Test
  void a_command_that_throws_stops_the_group_with_its_index_and_everyone_is_answered() {
    List<Outcome<String>> outcomes = new ArrayList<>();
    try (TestNode node = new TestNode(directory, "")) {
      List<CompletionStage<Outcome<String>>> waiting = new ArrayList<>();
      for (int i = 1; i <= 300; i++) {
        waiting.add(node.group.write(i == 100 ? "!" : "+" + i));
        if (i % 10 == 0) {
          waiting.add(node.group.read("size"));
          waiting.add(node.group.readLocal("size"));
        }
      }
      waiting.forEach(stage -> outcomes.add(get(stage)));

      assertThat(TestNode.failure(node.group))
          .contains("group ledger stops on node node-1")
          .containsPattern("applying index \\d+")
          .contains("told to");
      assertThat(outcomes).noneMatch(outcome -> outcome == null);
      assertThat(get(node.group.write("+late")))
          .isInstanceOfSatisfying(
              Rejected.class, rejected -> assertThat(rejected.reason()).isEqualTo(Reason.STOPPED));
      assertThatThrownBy(() -> get(node.group.status()))
          .hasRootCauseMessage("group ledger is stopped on this node");
    }

    assertThat(outcomes).anyMatch(outcome -> outcome instanceof Unknown);
  }

  @Test
  void once_the_machine_is_mended_the_group_goes_on_where_it_stopped() {
    try (TestNode node = new TestNode(directory, "")) {
      node.write("+a");
      assertThat(get(node.group.write("!"))).isInstanceOf(Unknown.class);
      TestNode.failure(node.group);
    }

    try (TestNode node = new TestNode(directory, "", Ledger.MENDED)) {
      assertThat(node.write("+b")).isEqualTo("3");
      assertThat(node.read("all")).isEqualTo("+a,!,+b");
    }
  }

  @Test
  void a_command_on_which_the_machine_throws_can_be_left_out_by_configuration() {
    try (TestNode node = new TestNode(directory, "")) {
      node.write("+a");
      assertThat(get(node.group.write("!"))).isInstanceOf(Unknown.class);
      assertThat(TestNode.failure(node.group)).contains("troupe.groups.ledger.skip-indexes = [3]");
    }

    try (TestNode node = new TestNode(directory, "troupe.groups.ledger.skip-indexes = [3]")) {
      assertThat(node.write("+b")).isEqualTo("2");
      assertThat(node.read("all")).isEqualTo("+a,+b");
    }
  }

  /** Its next life would have forgotten what it knew to be committed. */
  @Test
  void a_replica_that_breaks_stays_stopped_also_after_a_restart_until_people_allow_it()
      throws IOException {
    Path mark = directory.resolve("snapshots/ledger.broken");
    try (TestNode node = new TestNode(directory, "")) {
      node.write("+a");
      ActorRefResolver.get(node.kit.system())
          .<ReplicaCommand>resolveActorRef("pekko://test/system/troupe/keeper/group-ledger:replica")
          .tell(new LogReply.Persisted(1_000_000)); // a write that was never issued

      assertThat(TestNode.failure(node.group))
          .contains("write 1000000 was confirmed", mark.toString(), "docs/operate/recovery.md");
    }
    try (TestNode node = new TestNode(directory, "")) {
      assertThat(TestNode.failure(node.group)).contains("failed in an earlier run");
    }

    Files.delete(mark);
    try (TestNode node = new TestNode(directory, "")) {
      assertThat(node.read("all")).isEqualTo("+a");
    }
  }

  /** To Pekko this error is fatal: it would end the process, and the next leader's after it. */
  @Test
  void a_query_that_overflows_the_stack_ends_no_process() {
    try (TestNode node = new TestNode(directory, "")) {
      node.write("+a");

      assertThat(get(node.group.read("deep")))
          .isInstanceOfSatisfying(
              Unknown.class,
              unknown -> assertThat(unknown.message()).contains("StackOverflowError"));

      assertThat(node.write("+b")).isEqualTo("2");
    }
  }

  @Test
  void a_query_that_throws_is_unknown_to_its_asker_and_harms_nobody_else() {
    try (TestNode node = new TestNode(directory, "")) {
      node.write("+a");

      assertThat(get(node.group.read("!")))
          .isInstanceOfSatisfying(
              Unknown.class, unknown -> assertThat(unknown.message()).contains("asked to"));
      assertThat(get(node.group.readLocal("!"))).isInstanceOf(Unknown.class);

      assertThat(node.write("+b")).isEqualTo("2");
      assertThat(node.group.failure().toCompletableFuture()).isNotDone();
    }
  }

  @Test
  void an_adapter_that_throws_harms_nobody_else() {
    try (TestNode node = new TestNode(directory, "")) {
      TestProbe<String> probe = node.kit.createTestProbe();
      node.group.write(
          "+a",
          probe.ref(),
          outcome -> {
            throw new IllegalStateException("clumsy");
          });

      node.write("+b"); // perhaps before the other, which is under way at the same time
      until("both are there", () -> node.read("size").equals("2"));
    }
  }
}

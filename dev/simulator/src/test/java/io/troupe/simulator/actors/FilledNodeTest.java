package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.Frame;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.RaftMessage;
import io.troupe.sharding.AdminResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Once a node that has lost its disk is ready, the next machine may lose its disk. */
@Tag("ci")
@Steps.Given(settings = "troupe.sharding { shards = 3, replace-lost-disk-after = 35s }")
class FilledNodeTest extends StoreSteps {
  private static final int SHARDS = 3;
  private static final int FILLED = 2;

  @Test
  void it_is_not_ready_in_the_joint_consensus_that_takes_it_in() {
    Set<Members.Stage> sent = EnumSet.noneOf(Members.Stage.class);
    loseDisk(FILLED);
    world.lose(parcel -> {
      List<Members.Stage> stages = stagesOfFirstShard(parcel);
      sent.addAll(stages);
      return sent.contains(Members.Stage.JOINT) && stages.contains(Members.Stage.SETTLED);
    });
    world.await("no joint consensus begins", () -> sent.contains(Members.Stage.JOINT));

    assertThat(happensWithin(Duration.ofSeconds(3), this::isReady)).as("is ready").isFalse();
    world.lose(parcel -> false);
    replaceWhenReady(0);
  }

  @ParameterizedTest(name = "by command: {0}")
  @ValueSource(booleans = {false, true})
  void a_lost_reply_does_not_make_a_shard_renew_it_again(boolean isByCommand) {
    loseDisk(FILLED);
    world.pass(Duration.ofSeconds(20));
    int[] replies = {0};
    world.lose(parcel -> parcel.kind().equals("ClientReply") && isChanging() && replies[0]++ == 0);
    if (isByCommand) {
      world.admin(0).replace(world.nodes().get(FILLED));
      world.runAll();
    }
    world.await("n3 is not ready", this::isReady);

    assertThat(replies[0]).as("replies, of which the first is lost").isPositive();
    assertThat(happensWithin(Duration.ofSeconds(35), this::isChanging)).as("is renewed").isFalse();
    replaceWhenReady(0);
  }

  @Test
  @Steps.Given(settings = "troupe.sharding { shards = 3, replace-lost-disk-after = off }")
  void after_a_lost_reply_replace_does_not_guess_whether_a_silent_node_is_filled() {
    loseDisk(FILLED);
    world.pass(Duration.ofSeconds(20));
    int[] replies = {0};
    world.lose(parcel ->
        parcel.kind().equals("ClientReply")
            ? isChanging() && replies[0]++ == 0
            : parcel.kind().equals("Answer") && replies[0] > 0);

    AdminResult<List<GroupId>> result =
        world.get(world.admin(0).replace(world.nodes().get(FILLED)));

    assertThat(result)
        .isInstanceOfSatisfying(
            AdminResult.Unknown.class,
            it -> assertThat(it.message()).contains("node n3 does not say what its replicas are"));
    world.lose(parcel -> false);
    world.await("n3 is not ready", this::isReady);
  }

  @ParameterizedTest(name = "node {0} crashes")
  @ValueSource(ints = {0, 1})
  void it_is_not_ready_while_a_crash_leaves_its_last_shard_without_a_leader(int other) {
    String id =
        IntStream.range(0, 100)
            .mapToObj(it -> "id-" + it)
            .filter(it -> world.shards(0).numberOf(it) == 0)
            .findFirst()
            .orElseThrow();
    world.get(
        StateWriter.storeAt(NodeProcess.of(world.all().get(0)))
            .upsertObject(id, 1, "x".repeat(30_000), ""));
    world.lose(parcel -> parcel.sizeBytes() > 20_000);
    loseDisk(FILLED);
    world.pass(Duration.ofSeconds(50));
    assertThat(IntStream.range(0, SHARDS).filter(this::isChanging)).containsExactly(0);
    world.kill(other);

    assertThat(happensWithin(Duration.ofSeconds(40), this::isReady)).as("is ready").isFalse();
    world.node(other).restart();
    world.lose(parcel -> false);
    replaceWhenReady(other);
  }

  private void replaceWhenReady(int next) {
    world.await(this::isReady, () -> "n3 is not ready: " + world.problemsAt(FILLED));
    loseDisk(next);
    world.await(
        () -> world.admin(next).readiness().isYes(),
        () -> "the next machine is not filled: " + world.problemsAt(next));
    requireWrites();
  }

  private void loseDisk(int node) {
    world.kill(node);
    world.pass(Duration.ofSeconds(3));
    world.node(node).wipe();
    world.node(node).restart();
  }

  private boolean happensWithin(Duration time, BooleanSupplier event) {
    long endNanos = world.time().nowNanos() + time.toNanos();
    world.await("time stands", () -> event.getAsBoolean() || world.time().nowNanos() > endNanos);
    return event.getAsBoolean();
  }

  private boolean isReady() {
    return world.admin(FILLED).readiness().isYes();
  }

  private boolean isChanging() {
    return IntStream.range(0, SHARDS).anyMatch(this::isChanging);
  }

  private boolean isChanging(int shard) {
    Members members = world.newestMembers(new GroupId("shard-" + shard)).orElseThrow();
    return members.stage() != Members.Stage.SETTLED;
  }

  private static List<Members.Stage> stagesOfFirstShard(Parcel parcel) {
    List<Members.Stage> stages = new ArrayList<>();
    parcel.forEachRaftMessage((group, message) -> {
      if (group.value().equals("shard-0") && message instanceof RaftMessage.AppendEntries append) {
        append.frames().stream()
            .filter(frame -> frame.kind() == Frame.Kind.MEMBERS)
            .forEach(frame -> stages.add(Members.decode(frame.commands()).stage()));
      }
    });
    return stages;
  }
}

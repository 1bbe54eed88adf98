package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.node.plugins.journal.StateStorage;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadState;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.records.Counters;
import io.troupe.simulator.InvariantViolation;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Brings about what each rule is there for by which a leader promises to leave out offsets (I34).
 * The writer's clock is far behind, so only these rules move its offset. {@link PlantedBugsTest}
 * runs these scenarios too, so a broken rule throws an {@link InvariantViolation}.
 */
@Tag("ci")
class PromiseRulesTest extends StoreSteps {
  enum Scenario {
    /** The leader that has promised takes the next write. */
    SAME_LEADER,
    /** Another leader takes it. */
    NEXT_LEADER,
    /** Before that, the first leader is asked for more than it has reserved. */
    BEYOND_RESERVATION,
    /** The leader is asked while a write is not committed. */
    BUSY_LEADER
  }

  private static final String ID = "anna";

  private int leader;

  @ParameterizedTest
  @EnumSource
  @OwnWorld
  void no_write_gets_an_offset_that_was_promised_to_be_left_out(Scenario scenario) {
    play(scenario);
  }

  void play(Scenario scenario) {
    run(
        3,
        "",
        () -> {
          world.awaitSpreadLeaders(0);
          leader = world.leaderOfPersistenceId(ID);
          long nowMicros = 1_000 * world.timeOfDayMillis(world.nodes().get(leader));
          int shards = world.shardsAt(0).size();
          long now = Counters.ticksAt(nowMicros) * shards;
          world.get(shard().passAndReserve(now, nowMicros));
          world.pass(Duration.ofMillis(100));

          long upTo =
              now + shards * (scenario == Scenario.BEYOND_RESERVATION ? 60_000_000L : 1_000_000L);
          CompletionStage<Reply> early =
              scenario == Scenario.BUSY_LEADER ? writeWithoutCommit() : null;
          OptionalLong after = shard().link().promises().promise(upTo);
          if (scenario == Scenario.SAME_LEADER || scenario == Scenario.NEXT_LEADER) {
            assertThat(after).isPresent();
          }
          world.lose(_ -> false);
          if (scenario == Scenario.NEXT_LEADER || scenario == Scenario.BEYOND_RESERVATION) {
            world.kill(leader);
            leader = (leader + 1) % 3;
          }
          assertThat(world.get(early == null ? write() : early).hasDone()).isTrue();

          long offset = storedOffset();
          require(
              after.isEmpty() || offset <= after.getAsLong() || offset > upTo,
              "I34",
              "a write gets an offset that its shard has promised to leave out");
        });
  }

  private CompletionStage<Reply> writeWithoutCommit() {
    boolean[] isProposed = {false};
    world.lose(parcel -> isProposed[0] |= parcel.hasFrames());
    CompletionStage<Reply> write = write();
    world.runAll();
    world.await("the write is not proposed", () -> isProposed[0]);
    return write;
  }

  private CompletionStage<Reply> write() {
    ChangeState.Builder change =
        ChangeState.newBuilder()
            .setPersistenceId(ID)
            .setChange(1)
            .setState(Serialized.getDefaultInstance());
    return shard().write(Command.newBuilder().setChangeState(change).build());
  }

  private long storedOffset() {
    Query query = Query.newBuilder().setState(ReadState.newBuilder().setPersistenceId(ID)).build();
    return StateStorage.parse(world.get(shard().read(query)).getItems(0)).getOffset();
  }

  private Shard shard() {
    return world.shards(leader).of(ID);
  }
}

package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadStateIds;
import io.troupe.sharding.internal.shard.client.Shard;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A shard gathers changes in memory, and some queries scan only its database. */
class UnwrittenChangesTest extends StoreSteps {
  @Test
  @OwnWorld
  void a_list_of_ids_has_a_state_as_soon_as_its_write_is_acknowledged() {
    play();
  }

  /** {@link PlantedBugsTest} runs this too. */
  void play() {
    run(
        1,
        "",
        () -> {
          Shard shard = world.shardsAt(0).getFirst();
          Query ids = Query.newBuilder().setStateIds(ReadStateIds.getDefaultInstance()).build();
          List<String> ofShard =
              IntStream.range(0, 100)
                  .mapToObj(number -> "id" + number)
                  .filter(id -> world.shards(0).numberOf(id) == 0)
                  .toList();
          for (int states = 1; states <= 3; states++) {
            ChangeState.Builder change =
                ChangeState.newBuilder()
                    .setPersistenceId(ofShard.get(states))
                    .setChange(states)
                    .setState(Serialized.getDefaultInstance());
            assertThat(
                    world
                        .get(shard.write(Command.newBuilder().setChangeState(change).build()))
                        .hasDone())
                .isTrue();
            require(
                world.get(shard.read(ids)).getItemsCount() == states,
                "I18",
                "a list of ids lacks a state whose write was acknowledged");
          }
        });
  }
}

package io.troupe.sharding.internal.shard.machine.records;

import static io.troupe.sharding.internal.shard.machine.Commands.deleteState;
import static io.troupe.sharding.internal.shard.machine.Commands.indexStates;
import static io.troupe.sharding.internal.shard.machine.Commands.putState;
import static io.troupe.sharding.internal.shard.machine.Commands.request;
import static io.troupe.sharding.internal.shard.machine.Commands.tagged;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadByOffset;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.store.Slices;
import io.troupe.sharding.internal.shard.machine.Commands;
import io.troupe.sharding.internal.shard.machine.OneShard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** States of level 1 get their offsets while others are changed. */
class StateIndexTest {
  private static final int IDS = 500;

  @Test
  void replicas_that_write_at_other_times_give_each_state_the_same_offset(
      @TempDir Path first, @TempDir Path second) throws IOException {
    long seed = Long.getLong("seed", 1);
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    List<Command> log = new ArrayList<>();
    for (int i = 0; i < IDS; i++) {
      log.add(tagged(putState("a|" + i, 0, log.size() + 1, "old"), "red"));
    }
    for (int number = 1; number <= 200; number++) {
      String id = "a|" + random.nextInt(IDS + 50);
      Command change =
          random.nextInt(4) == 0
              ? deleteState(id, 0, log.size() + 1)
              : tagged(putState(id, 0, log.size() + 1, "new"), "red");
      log.add(request(1, number, number, number % 40 == 0 ? indexStates() : change));
    }

    try (OneShard often = new OneShard(first, 7);
        OneShard once = new OneShard(second, 7)) {
      List<Reply> replies = log.stream().map(often::apply).toList();

      assertThat(once.applyAll(log)).isEqualTo(replies);
      assertThat(replies.get(replies.size() - 1).getDone().getNewest()).isOne();
      assertThat(once.content()).isEqualTo(often.content());
      ReadByOffset.Builder red =
          ReadByOffset.newBuilder().setOfStates(true).setTag("red").setTo(Long.MAX_VALUE);
      assertThat(once.read(Query.newBuilder().setByOffset(red)).getItemsList())
          .extracting(Item::getPersistenceId)
          .doesNotHaveDuplicates()
          .containsAll(IntStream.range(0, IDS).mapToObj(i -> "a|" + i).toList());
    }
  }

  @Test
  void a_state_that_was_erased_just_before_is_passed_over(@TempDir Path directory)
      throws IOException {
    try (OneShard shard = new OneShard(directory, 7)) {
      shard.applyAll(List.of(putState("a|1", 0, 1, "old"), putState("a|2", 0, 2, "old")));
      shard.content(); // writes them

      shard.applyAll(
          List.of(request(1, 1, 1, Commands.erase("a|1")), request(1, 2, 2, indexStates())));

      ReadByOffset.Builder all =
          ReadByOffset.newBuilder()
              .setOfStates(true)
              .setSlices(Slices.newBuilder().setEntityType("a").setMax(1023))
              .setTo(Long.MAX_VALUE);
      assertThat(shard.read(Query.newBuilder().setByOffset(all)).getItemsList())
          .extracting(Item::getPersistenceId)
          .containsExactly("a|2");
    }
  }
}

package io.troupe.sharding.internal.shard.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Request;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class RequestNumbersTest {
  @Test
  void each_request_names_the_oldest_that_is_neither_answered_nor_given_up() {
    long seed = Long.getLong("seed", 1);
    Random random = new Random(seed);
    RequestNumbers numbers = new RequestNumbers(1);
    TreeSet<Long> waiting = new TreeSet<>();

    for (long number = 1; number <= 10_000; number++) {
      Request request = numbers.begin(Command.getDefaultInstance());
      waiting.add(number);
      assertThat(request.getNumber()).isEqualTo(number);
      assertThat(request.getOldest()).as("seed %d", seed).isEqualTo(waiting.first());

      for (int answers = random.nextInt(12); answers > 0; answers--) {
        long some = Math.max(0, number - random.nextInt(40));
        if (random.nextInt(2_000) == 0) {
          numbers.givenUp(some);
          waiting.headSet(some, true).clear();
        } else {
          numbers.answered(some);
          waiting.remove(some);
        }
      }
    }
  }
}

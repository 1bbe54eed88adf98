package io.troupe.sharding.internal.shard.database;

import static io.troupe.actors.spi.BackgroundWork.QUERIES;
import static io.troupe.actors.spi.BackgroundWork.REPLICAS;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.spi.Pace;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class PacedStreamTest {
  private final Pace pace = new Pace(2, () -> 0, (delay, alarm) -> {}, Runnable::run);

  @Test
  void each_piece_of_a_state_is_read_in_a_turn() throws IOException {
    byte[] state = new byte[4 * PacedStream.PIECE_BYTES];
    new Random(1).nextBytes(state);

    try (InputStream in = PacedStream.toSend(new ByteArrayInputStream(state), pace)) {
      assertThat(in.readNBytes(state.length - 1))
          .hasSize(state.length - 1)
          .startsWith(state[0])
          .endsWith(state[state.length - 2]);
      assertThat(pace.begun(REPLICAS)).isEqualTo(4);
    }
  }

  @Test
  void the_turn_of_a_receiver_lasts_while_it_installs_its_piece() throws IOException {
    // Of the 16 turns of an idle node, one is left.
    for (int taken = 0; taken < 15; taken++) {
      pace.turn(QUERIES);
    }
    CompletionStage<Runnable> next;

    try (InputStream in = PacedStream.toInstall(new ByteArrayInputStream(new byte[] {7}), pace)) {
      assertThat(in.read()).isEqualTo(7);
      next = pace.turn(QUERIES);
      assertThat(next).isNotCompleted();
    }

    assertThat(next).isCompleted();
  }
}

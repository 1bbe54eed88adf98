package io.troupe.sharding.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TurnsTest {
  @TempDir Path directory;

  /** Writes down a turn every 200 ms, from one moment to another. */
  private void turns(String actor, long fromMillis, long toMillis) throws IOException {
    Files.writeString(
        directory.resolve(actor + ".turns"),
        LongStream.iterate(fromMillis, at -> at <= toMillis, at -> at + 200)
            .mapToObj(at -> at * 1_000_000 + " entity " + actor + "\n")
            .collect(Collectors.joining()));
  }

  @Test
  void an_actor_that_goes_on_beside_the_next_one_is_found() throws IOException {
    turns("old", 0, 2_000);
    turns("new", 1_050, 3_000);

    assertThat(Turns.ofReplacedActors(directory)).isNotEmpty();
  }

  @Test
  void one_that_was_frozen_while_it_started_replaces_nobody() throws IOException {
    turns("present", 0, 2_000);
    turns("frozen", 1_050, 1_050);

    assertThat(Turns.ofReplacedActors(directory)).isEmpty();
  }
}

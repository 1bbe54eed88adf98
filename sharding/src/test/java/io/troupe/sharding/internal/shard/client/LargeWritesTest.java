package io.troupe.sharding.internal.shard.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.troupe.persistence.internal.settings.Heap;
import io.troupe.sharding.internal.base.StoreSettings;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Part;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.machine.Commands;
import io.troupe.sharding.internal.shard.machine.OneShard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import troupe.shaded.protobuf.ByteString;

/** A node with 16 MiB of heap writes to a shard that answers only when the test says so. */
class LargeWritesTest {
  private record Sent(Command piece, CompletableFuture<Reply> reply) {}

  /** The order in which the pieces that are under way reach the shard. */
  enum Order {
    KEPT,
    REVERSED,
    FIRST_LAST,
    LAST_IN_THE_MIDDLE
  }

  private final List<Sent> sent = new ArrayList<>();

  @ParameterizedTest
  @CsvSource({"KEPT, 1", "REVERSED, 3", "FIRST_LAST, 3", "LAST_IN_THE_MIDDLE, 4"})
  void the_pieces_of_a_megabyte_go_together_and_may_overtake_each_other(
      Order order, int expectedCommits, @TempDir Path directory) throws IOException {
    try (OneShard shard = new OneShard(directory, 7)) {
      CompletableFuture<Reply> reply =
          writesWith("")
              .write(Commands.putState("a", 1, 1, "x".repeat(1 << 20)))
              .toCompletableFuture();
      int commits = 0;
      for (; !sent.isEmpty(); commits++) {
        List<Sent> together = new ArrayList<>(sent);
        sent.clear();
        switch (order) {
          case KEPT -> {}
          case REVERSED -> Collections.reverse(together);
          case FIRST_LAST -> Collections.rotate(together, commits == 0 ? -1 : 0);
          case LAST_IN_THE_MIDDLE ->
              Collections.swap(together, together.size() / 2, together.size() - 1);
        }
        together.forEach(each -> each.reply().complete(shard.apply(each.piece())));
      }

      assertThat(reply).isCompletedWithValueMatching(Reply::hasDone);
      assertThat(commits).isEqualTo(expectedCommits);
      assertThat(shard.content().keySet())
          .anyMatch(key -> key.get(0) == 'd')
          .noneMatch(key -> key.get(0) == 'v');
    }
  }

  @Test
  void many_large_writes_share_the_pieces_that_may_be_under_way() {
    LargeWrites writes = writesWith("");
    for (int i = 0; i < 4; i++) {
      assertThat(write(writes, 1)).isNotDone();
    }

    assertThat(sent.size()).isEqualTo(11 + 6 + 4 + 3);
  }

  @Test
  void a_small_heap_takes_one_more_write_of_any_legal_size_and_none_after_it() {
    LargeWrites writes = writesWith("");

    assertThat(write(writes, 1)).isNotDone();
    assertThat(write(writes, 5)).isNotDone();
    assertThatThrownBy(() -> write(writes, 1).getNow(null))
        .hasMessageContaining("a quarter of the heap");
  }

  @Test
  void a_largest_size_that_the_application_has_set_counts_four_times_in_any_heap() {
    LargeWrites writes = writesWith("troupe.sharding.max-object-bytes = 2 MiB");

    for (int i = 0; i < 7; i++) {
      assertThat(write(writes, 1)).isNotDone();
    }
    assertThatThrownBy(() -> write(writes, 1).getNow(null))
        .hasMessageContaining("4 times troupe.sharding.max-object-bytes");
  }

  private LargeWrites writesWith(String lines) {
    StoreSettings settings =
        StoreSettings.read(
            ConfigFactory.parseString(Heap.SIMULATED + " = 16 MiB\n" + lines)
                .withFallback(ConfigFactory.load()));
    return new LargeWrites(
        1,
        piece -> {
          CompletableFuture<Reply> reply = new CompletableFuture<>();
          sent.add(new Sent(piece, reply));
          return reply;
        },
        new Semaphore(settings.maxUploadBytes()),
        settings,
        Runnable::run);
  }

  private static CompletableFuture<Reply> write(LargeWrites writes, int mebibytes) {
    Part.Builder part = Part.newBuilder().setBytes(ByteString.copyFrom(new byte[mebibytes << 20]));
    return writes.write(Command.newBuilder().setPart(part).build()).toCompletableFuture();
  }
}

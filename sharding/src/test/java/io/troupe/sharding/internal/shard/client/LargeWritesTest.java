package io.troupe.sharding.internal.shard.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.troupe.persistence.internal.settings.Heap;
import io.troupe.sharding.internal.common.StoreSettings;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Part;
import io.troupe.sharding.internal.proto.store.Reply;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import troupe.shaded.protobuf.ByteString;

/** A node with 16 MiB of heap writes to a shard that does not answer. */
class LargeWritesTest {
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

  private static LargeWrites writesWith(String lines) {
    StoreSettings settings =
        StoreSettings.read(
            ConfigFactory.parseString(Heap.SIMULATED + " = 16 MiB\n" + lines)
                .withFallback(ConfigFactory.load()));
    return new LargeWrites(
        1,
        piece -> new CompletableFuture<>(),
        new Semaphore(settings.maxUploadBytes()),
        settings,
        Runnable::run);
  }

  private static CompletableFuture<Reply> write(LargeWrites writes, int mebibytes) {
    Part.Builder part = Part.newBuilder().setBytes(ByteString.copyFrom(new byte[mebibytes << 20]));
    return writes.write(Command.newBuilder().setPart(part).build()).toCompletableFuture();
  }
}

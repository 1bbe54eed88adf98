package io.troupe.sharding;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.shard.machine.blocks.PackedEvent;
import io.troupe.sharding.internal.shard.machine.blocks.Packing;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileSearchTest {
  @Test
  void a_text_is_found_that_packing_has_hidden(@TempDir Path directory) throws IOException {
    String text = "secret-".repeat(20);
    byte[] block =
        Packing.pack(
                List.of(PackedEvent.of("a|1", EventRecord.newBuilder().setWriter(text).build())))
            .toByteArray();
    Path file = Files.write(directory.resolve("table"), Arrays.copyOf(block, block.length + 100));

    assertThat(new String(block, StandardCharsets.ISO_8859_1)).doesNotContain(text);
    assertThat(FileSearch.filesWith(text, directory)).containsExactly(file);
  }
}

package io.troupe.persistence.database;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.engine.Leveldb;
import io.troupe.testing.LeveldbJni;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

class TableFileTest {
  private static final int ENTRIES = 300;

  @TempDir Path directory;

  private Path table(boolean isCompressed) throws IOException {
    DatabaseOptions options = new DatabaseOptions(true, 64 << 10, true, isCompressed);
    for (int open = 1; open <= 2; open++) {
      try (Leveldb db =
          (LeveldbJni.loads() ? Engine.NATIVE : Engine.JAVA).open(directory, options)) {
        for (int i = 0; open == 1 && i < ENTRIES; i++) {
          byte[] key = ("key " + i).getBytes(UTF_8);
          db.write(batch -> batch.put(key, new byte[100]));
        }
      }
    }
    return Manifest.tablesIn(directory).values().iterator().next();
  }

  @Test
  void an_altered_block_is_noticed() throws IOException {
    Path table = table(false);
    byte[] bytes = Files.readAllBytes(table);
    assertThat(TableFile.isIntact(table)).isTrue();
    assertThat(TableFile.isCompressed(table)).isFalse();

    for (int at = 0; at < bytes.length - 100; at += 97) {
      bytes[at] ^= 1;
      Files.write(table, bytes);
      assertThat(TableFile.isIntact(table)).as("byte %d", at).isFalse();
      bytes[at] ^= 1;
    }
  }

  @Test
  @EnabledIf(LeveldbJni.LOADS)
  void a_compressed_table_is_told_from_a_damaged_one() throws IOException {
    Path table = table(true);

    assertThat(TableFile.isCompressed(table)).isTrue();
    assertThat(TableFile.isIntact(table)).isTrue();
  }
}

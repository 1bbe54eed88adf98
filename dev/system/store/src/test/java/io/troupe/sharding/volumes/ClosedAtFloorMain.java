package io.troupe.sharding.volumes;

import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.Database;
import io.troupe.persistence.database.DatabaseOptions;
import io.troupe.persistence.database.FoundDatabase;
import io.troupe.persistence.database.Puts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;

/**
 * Closes LevelDB below the floor of its disk, beside a table that a merge has left. The database
 * does not open on a full disk, so that table must go with the closing. Then the disk fills up. The
 * arguments are a directory, and whether LevelDB is native.
 */
final class ClosedAtFloorMain {
  private static final int VALUE_BYTES = 8 << 10;
  private static final int KEYS = 1_000;
  private static final int FLOOR_MIB = 32;

  private ClosedAtFloorMain() {}

  public static void main(String[] arguments) {
    Volume.runAndEnd(() -> {
      Path data = Path.of(arguments[0], "journal");
      Volume volume = Volume.mountFor(data, 640);
      Path files = data.resolve("db");
      DatabaseOptions options = DatabaseOptions.of(Boolean.parseBoolean(arguments[1]), 16 << 20);
      try (Database database = FoundDatabase.create(files, options)) {
        for (int number = 0; number < KEYS; number++) {
          write(database, number);
        }
        database.makeTable();
        Files.write(files.resolve("999999.sst"), new byte[16 << 20]);
        volume.leave(FLOOR_MIB - 8);
      }
      assertThat(volume.freeMib()).as("MiB that are free").isGreaterThan(FLOOR_MIB);

      try (Database database = open(files, options)) {
        for (int number = 0; number < KEYS; number++) {
          assertThat(database.get(key(number))).isEqualTo(value(number));
        }
        volume.leave(7);
        assertThat(
                until(
                    "a write fails",
                    () -> catchThrowable(() -> write(database, 0)),
                    Objects::nonNull))
            .isInstanceOf(JournalException.Unavailable.class)
            .hasMessageContaining("less than 8 MiB free");
      }
      volume.leave(0);
      assertThatIOException().isThrownBy(() -> open(files, options));
      volume.removeNeighbour();
      try (Database database = open(files, options)) {
        write(database, 0);
      }
    });
  }

  private static Database open(Path files, DatabaseOptions options) throws IOException {
    return FoundDatabase.check(files, 0).open(files.resolveSibling("cut"), options);
  }

  private static void write(Database database, int number) {
    database.write(List.of(new Puts().put(key(number), value(number))));
  }

  private static byte[] value(int number) {
    byte[] value = new byte[VALUE_BYTES];
    new Random(number).nextBytes(value);
    return value;
  }

  private static byte[] key(int number) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
  }
}

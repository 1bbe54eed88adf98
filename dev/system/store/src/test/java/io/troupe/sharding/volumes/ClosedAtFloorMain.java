package io.troupe.sharding.volumes;

import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateDatabase.Changes;
import io.troupe.sharding.TestEngine;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Random;

/**
 * Closes LevelDB below the floor of its disk, while a reader keeps tables that a merge has
 * replaced. A node opens its database only above the floor, so those tables must go with the
 * closing. The arguments are a directory and an engine.
 */
final class ClosedAtFloorMain {
  private static final int VALUE_BYTES = 8 << 10;
  private static final int DATA_MIB = 40;
  private static final int KEYS = (DATA_MIB << 20) / VALUE_BYTES;
  private static final int FLOOR_MIB = 32;

  private ClosedAtFloorMain() {}

  public static void main(String[] arguments) {
    Volume.runAndEnd(() -> {
      Path data = Path.of(arguments[0], "state");
      Volume volume = Volume.mountFor(data, 640);
      var options = TestEngine.valueOf(arguments[1]).options(4 << 20);
      try (StateDatabase database = StateDatabase.open(data, options)) {
        write(database, 0);
        var _ = database.freeze();
        write(database, 1);
        database.compact(key(0), key(KEYS));
        until(
            "the old values are merged away",
            () -> database.approximateBytes(key(0), key(KEYS)) >> 20,
            mib -> mib < DATA_MIB + 2);
        until("the merges are done", () -> database.compactionDebtBytes() == 0);
        volume.leave(FLOOR_MIB - 8);
      }

      assertThat(volume.freeMib()).as("MiB that are free").isGreaterThan(FLOOR_MIB);
      try (StateDatabase database = StateDatabase.open(data, options)) {
        for (int number = 0; number < KEYS; number++) {
          assertThat(database.get(key(number))).contains(ByteBuffer.wrap(value(number, 1)));
        }
      }
    });
  }

  private static void write(StateDatabase database, int version) {
    for (int number = 0; number < KEYS; number++) {
      database.write(new Changes().put(key(number), value(number, version)));
    }
  }

  private static byte[] value(int number, int version) {
    byte[] value = new byte[VALUE_BYTES];
    new Random((long) version * KEYS + number).nextBytes(value);
    return value;
  }

  private static byte[] key(int number) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
  }
}

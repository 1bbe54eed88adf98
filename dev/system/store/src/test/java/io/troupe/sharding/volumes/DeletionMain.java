package io.troupe.sharding.volumes;

import static io.troupe.testkit.multijvm.Waiting.until;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateDatabase.Changes;
import io.troupe.persistence.database.StateOptions;
import io.troupe.persistence.state.StateDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Random;

/**
 * Has RocksDB give back the space of deleted entries below the reserve, in several rounds, each
 * with other tables in its levels. The arguments are a directory, and the family: rows or events.
 */
final class DeletionMain {
  private static final int ROUNDS = 24;
  private static final int STREAMS = 50;
  private static final int VALUE_BYTES = 8 << 10;

  /** The reserve is 64 MiB, and the floor 32 MiB. */
  private static final int SHORT_MIB = 52;

  private final Volume volume;
  private final Random random = new Random(1);
  private final int[] lengths = new int[STREAMS];

  private final int familyBit;

  private DeletionMain(Volume volume, String family) {
    this.familyBit = family.equals("events") ? Integer.MIN_VALUE : 0;
    this.volume = volume;
  }

  public static void main(String[] arguments) {
    Volume.runAndEnd(() -> {
      Path data = Path.of(arguments[0], "state");
      DeletionMain run = new DeletionMain(Volume.mountFor(data, 640), arguments[1]);
      try (StateDatabase database = StateDirectory.open(data, StateOptions.ofBuffer(64 << 20))) {
        run.write(database, 200);
        for (int round = 0; round < ROUNDS; round++) {
          run.write(database, 26 + round * 5 % 12);
          run.deleteBelowReserve(database, round);
        }
      }
    });
  }

  private void write(StateDatabase database, int mib) {
    for (int i = 0; i < (mib << 20) / VALUE_BYTES; i++) {
      int stream = random.nextInt(STREAMS);
      byte[] value = new byte[VALUE_BYTES];
      random.nextBytes(value);
      database.write(new Changes().put(key(stream, lengths[stream]++), value));
    }
  }

  private void deleteBelowReserve(StateDatabase database, int round) throws IOException {
    until("the merges are done", () -> database.compactionDebtBytes() == 0);
    volume.leave(SHORT_MIB);
    long deletedBytes = 0;
    for (int stream = round % 8; stream < STREAMS; stream += 8) {
      for (; lengths[stream] > 0; deletedBytes += VALUE_BYTES) {
        database.write(new Changes().delete(key(stream, --lengths[stream])));
      }
    }
    database.compact(key(0, 0), key(STREAMS, 0));
    long expectedMib = SHORT_MIB + (deletedBytes >> 20) * 3 / 4;
    until("room returns in round " + round, volume::freeMib, free -> free >= expectedMib);
    volume.removeNeighbour();
  }

  private byte[] key(int stream, int number) {
    return ByteBuffer.allocate(2 * Integer.BYTES).putInt(stream | familyBit).putInt(number).array();
  }
}

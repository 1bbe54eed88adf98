package io.troupe.sharding.volumes;

import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.troupe.persistence.ScratchFile;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateOptions;
import io.troupe.persistence.state.StateDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Random;

/** Has RocksDB meet a full volume, without a node. Its argument is a directory. */
final class EngineMain {
  private static final int BUFFER_BYTES = 512 << 10;

  private final Path data;
  private final Volume volume;

  private final Random random = new Random(1);
  private int entries;

  private EngineMain(Path directory) throws Exception {
    this.data = directory.resolve("state");
    this.volume = Volume.mountFor(data, 256);
  }

  public static void main(String[] arguments) {
    Volume.runAndEnd(() -> {
      EngineMain run = new EngineMain(Path.of(arguments[0]));
      run.aMergeWaitsForRoom();
      run.aTemporaryFileLeavesRoom();
    });
  }

  /** The twelfth table makes a merge due, which needs more than is left. */
  private void aMergeWaitsForRoom() throws IOException {
    try (StateDatabase database = open()) {
      write(database, 4_000);
      volume.leave(6);
      write(database, 3_500);
      awaitDurable(database);
      until("the merge is put off", database::isWaitingForRoom);
      write(database, 100);
      awaitDurable(database);
    }
    try (StateDatabase database = open()) {
      until("the merge is put off after the opening", database::isWaitingForRoom);
      write(database, 100);
      assertThat(volume.freeMib()).isPositive();

      volume.removeNeighbour();
      until(
          "it is done", () -> !database.isWaitingForRoom() && database.compactionDebtBytes() == 0);
      int[] found = {0};
      database.scan(new byte[] {0}, (key, value) -> ++found[0] > 0);
      assertThat(found[0]).isEqualTo(entries);
    }
  }

  private void aTemporaryFileLeavesRoom() throws IOException {
    volume.leave(40);
    try (ScratchFile file = ScratchFile.create(data)) {
      assertThatIOException()
          .isThrownBy(() -> file.append(new byte[1]))
          .withMessageStartingWith("less than 48 MiB are free for temporary files in ");
    }
  }

  private StateDatabase open() throws IOException {
    return StateDirectory.open(data, StateOptions.ofBuffer(BUFFER_BYTES));
  }

  private void write(StateDatabase database, int kib) {
    for (int i = 0; i < kib; i++, entries++) {
      byte[] key = new byte[16];
      random.nextBytes(key);
      key[0] &= Byte.MAX_VALUE; // a row
      database.write(new StateDatabase.Changes().put(key, new byte[960]));
    }
  }

  private static void awaitDurable(StateDatabase database) throws IOException {
    long mark = database.mark();
    until(
        "the writes are durable",
        () -> {
          try {
            return database.isDurable(mark);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }
}

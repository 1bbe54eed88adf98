package io.troupe.sharding.volumes;

import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.ScratchFile;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.sharding.TestEngine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Random;

/**
 * Has one engine meet a full volume, without a node. Its arguments are a directory and an engine.
 */
final class EngineMain {
  private static final int BUFFER_BYTES = 512 << 10;

  private final Path data;
  private final Volume volume;
  private final TestEngine engine;
  private final Random random = new Random(1);
  private int entries;

  private EngineMain(Path directory, TestEngine engine) throws Exception {
    this.data = directory.resolve("state");
    this.volume = Volume.mountFor(data, 256);
    this.engine = engine;
  }

  public static void main(String[] arguments) {
    Volume.runAndEnd(() -> {
      EngineMain run = new EngineMain(Path.of(arguments[0]), TestEngine.valueOf(arguments[1]));
      if (run.engine == TestEngine.ROCKSDB) {
        run.aMergeWaitsForRoom();
      } else {
        run.aFullDiskIsRefused();
      }
      run.aTemporaryFileLeavesRoom();
    });
  }

  private void aFullDiskIsRefused() throws IOException {
    try (StateDatabase database = open()) {
      volume.leave(7);
      Throwable refusal =
          until(
              "a write fails", () -> catchThrowable(() -> write(database, 256)), Objects::nonNull);
      assertThat(refusal)
          .isInstanceOf(JournalException.Unavailable.class)
          .hasMessageContaining("less than 8 MiB free");
    }
    volume.leave(0);
    assertThatIOException().isThrownBy(this::open);

    volume.removeNeighbour();
    try (StateDatabase database = open()) {
      write(database, 256);
    }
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
    return StateDatabase.open(data, engine.options(BUFFER_BYTES));
  }

  private void write(StateDatabase database, int kib) {
    for (int i = 0; i < kib; i++, entries++) {
      byte[] key = new byte[16];
      random.nextBytes(key);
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

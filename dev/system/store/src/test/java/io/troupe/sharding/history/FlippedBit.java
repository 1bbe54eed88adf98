package io.troupe.sharding.history;

import io.troupe.persistence.JournalException;
import io.troupe.sharding.StateTables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * One bit that was flipped in a table of a running node's shards.
 *
 * @param flippedAt tells the table from a later one with its name
 */
record FlippedBit(Path table, long position, long tableBytes, FileTime flippedAt) {
  /** Flips any bit of any table in use. Empty if there is none, or it was just replaced. */
  static Optional<FlippedBit> in(Path dataDirectory, Random random) {
    try {
      List<Path> live = StateTables.finishedIn(dataDirectory.resolve("shards"));
      return live.isEmpty()
          ? Optional.empty()
          : Optional.of(flip(live.get(random.nextInt(live.size())), random));
    } catch (NoSuchFileException | JournalException.Damaged replaced) {
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static FlippedBit flip(Path table, Random random) throws IOException {
    try (FileChannel file =
        FileChannel.open(table, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      long position = random.nextLong(file.size());
      ByteBuffer one = ByteBuffer.allocate(1);
      file.read(one, position);
      file.write(one.put(0, (byte) (one.get(0) ^ 1 << random.nextInt(8))).flip(), position);
      return new FlippedBit(table, position, file.size(), Files.getLastModifiedTime(table));
    }
  }

  /** Returns whether the node no longer has the damaged table. */
  boolean isGone() {
    return table.toFile().lastModified() != flippedAt.toMillis();
  }

  @Override
  public String toString() {
    return "a bit of byte " + position + " of " + tableBytes + " in " + table;
  }
}

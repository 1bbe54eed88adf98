package io.troupe.persistence.commit;

import io.troupe.persistence.FileAccess;
import io.troupe.persistence.database.JournalDamage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Remembers which entries the {@link CommitLog} must hold, in the file {@code high-water} beside
 * it.
 *
 * <p>The file is written after a batch was synced and before its writes are acknowledged, without
 * an fsync of its own. So it never says too much. After a crash of the process it says exactly what
 * was acknowledged, as the operating system keeps what was written. After a crash of the machine it
 * may be some 30 seconds old. If the disk has then lost or altered the very end of the log, this
 * looks like an unfinished write.
 *
 * <p>Two slots are written in turn, each with its checksum, so that a torn write spoils only one of
 * them.
 *
 * <p>Threads: any.
 */
final class HighWater implements AutoCloseable {
  static final String FILE = "high-water";
  private static final int SLOT_BYTES = 512;
  private static final int VALUE_BYTES = 3 * Long.BYTES + 1 + Integer.BYTES;

  /**
   * The numbers of the entries that are known to be durable.
   *
   * @param last number of the last entry in the log; that before the first if there was none
   * @param first number of the first entry that the log must hold; those before it are in LevelDB's
   *     tables
   * @param databaseLog number of one of LevelDB's own logs; all that was in earlier ones is in
   *     tables. It is 0 as long as the log has all entries that there ever were
   * @param isSynced whether the log is synced before LevelDB gets an entry, and so is never behind
   */
  record Mark(long last, long first, long databaseLog, boolean isSynced) {
    /** Returns the mark of an empty log. */
    static Mark beforeAll(long first) {
      return new Mark(first - 1, first, 0, true);
    }

    Mark withLast(long number) {
      return new Mark(number, first, databaseLog, isSynced);
    }
  }

  private final FileChannel channel;
  private final ByteBuffer slot = ByteBuffer.allocateDirect(VALUE_BYTES);
  private final CRC32C crc = new CRC32C();
  private int nextSlot;
  private Mark mark;

  private HighWater(FileChannel channel, int nextSlot, Mark mark) {
    this.channel = channel;
    this.nextSlot = nextSlot;
    this.mark = mark;
  }

  /** Creates the file. It is durable after the next sync of the directory. */
  static HighWater create(Path file, Mark mark) throws IOException {
    FileChannel channel =
        FileAccess.inheritedBy(file)
            .open(
                file,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.WRITE);
    HighWater created = new HighWater(channel, 0, mark);
    created.write();
    channel.force(true);
    return created;
  }

  static HighWater open(Path file) throws IOException {
    Newest newest = newest(file);
    FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
    return new HighWater(channel, 1 - newest.slot(), newest.mark());
  }

  /**
   * Reads the file.
   *
   * @throws io.troupe.persistence.JournalException.Damaged if it is missing or damaged
   */
  static Mark read(Path file) throws IOException {
    return newest(file).mark();
  }

  private record Newest(Mark mark, int slot) {}

  private static final Comparator<Newest> BY_AGE =
      Comparator.<Newest>comparingLong(newest -> newest.mark().last())
          .thenComparingLong(newest -> newest.mark().first());

  private static Newest newest(Path file) throws IOException {
    if (!Files.exists(file)) {
      throw JournalDamage.of(file, "is missing, so it is unknown which writes were acknowledged");
    }
    return find(file)
        .orElseThrow(() ->
            JournalDamage.of(file, "is damaged, so it is unknown which writes were acknowledged"));
  }

  private static Optional<Newest> find(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    List<Newest> slots = new ArrayList<>();
    for (int at = 0; at + VALUE_BYTES <= bytes.length; at += SLOT_BYTES) {
      ByteBuffer slot = ByteBuffer.wrap(bytes, at, VALUE_BYTES);
      Mark mark = new Mark(slot.getLong(), slot.getLong(), slot.getLong(), slot.get() == 1);
      CRC32C crc = new CRC32C();
      crc.update(bytes, at, VALUE_BYTES - Integer.BYTES);
      if (slot.getInt() == (int) crc.getValue()) {
        slots.add(new Newest(mark, at / SLOT_BYTES));
      }
    }
    return slots.stream().max(BY_AGE);
  }

  /** Notes the last entry that is durable. This is not synced. */
  synchronized void record(long last) throws IOException {
    mark = mark.withLast(last);
    write();
  }

  /**
   * Notes that the log may begin later. This is durable when this returns, in both slots, since the
   * old note must not count any more.
   *
   * @param first number of the first entry that the log must hold
   * @param databaseLog number of the oldest log that LevelDB still has
   */
  synchronized void recordFirst(long first, long databaseLog) throws IOException {
    mark = new Mark(Math.max(mark.last(), first - 1), first, databaseLog, mark.isSynced());
    writeDurably();
  }

  /** Notes whether the log will be synced from now on. This is durable when this returns. */
  synchronized void recordSynced(boolean isSynced) throws IOException {
    if (isSynced != mark.isSynced()) {
      mark = new Mark(mark.last(), mark.first(), mark.databaseLog(), isSynced);
      writeDurably();
    }
  }

  private void writeDurably() throws IOException {
    write();
    write();
    channel.force(true);
  }

  private void write() throws IOException {
    slot.clear().putLong(mark.last()).putLong(mark.first()).putLong(mark.databaseLog());
    slot.put((byte) (mark.isSynced() ? 1 : 0));
    crc.reset();
    crc.update(slot.flip());
    slot.limit(VALUE_BYTES).putInt((int) crc.getValue()).flip();
    channel.write(slot, (long) nextSlot * SLOT_BYTES);
    nextSlot = 1 - nextSlot;
  }

  @Override
  public void close() throws IOException {
    try (channel) {
      channel.force(true);
    }
  }
}

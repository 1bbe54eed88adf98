package io.troupe.persistence.database;

import io.troupe.persistence.Varints;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.zip.CRC32C;

/** Gives a closed LevelDB as many tables as a large one has, each with one entry. */
final class TinyTables {
  private static final long FIRST_NUMBER = 1_000;
  private static final int LAST_LEVEL = 6;
  private static final int FOOTER_BYTES = 48;
  private static final long MAGIC = 0xdb4775248b80fb57L;

  private TinyTables() {}

  /** Returns the key of a table. It begins with the byte 254. */
  static byte[] key(int table) {
    return ByteBuffer.allocate(1 + Integer.BYTES).put((byte) 254).putInt(table).array();
  }

  static Path fileOf(Path database, int table) {
    return database.resolve(FoundDatabase.name(FIRST_NUMBER + table, ".sst"));
  }

  /** Adds the tables to the last level of a new database. */
  static void add(Path database, int tables) throws IOException {
    ByteBuffer edit = ByteBuffer.allocate(64 * tables + 16);
    edit.put((byte) 3); // the next number of a file
    Varints.put(edit, FIRST_NUMBER + tables);
    for (int table = 0; table < tables; table++) {
      byte[] key = key(table);
      byte[] stored = Arrays.copyOf(key, key.length + Long.BYTES);
      stored[key.length] = 1; // a value, of write number 0
      byte[] file = table(stored, CheckedValue.seal(key, CheckedValue.head(0, 0)));
      Files.write(fileOf(database, table), file);
      edit.put((byte) 7).put((byte) LAST_LEVEL);
      Varints.put(edit, FIRST_NUMBER + table);
      Varints.put(edit, file.length);
      edit.put((byte) stored.length).put(stored).put((byte) stored.length).put(stored);
    }
    Path manifest = Manifest.fileOf(database);
    long end = Manifest.read(manifest).end();
    try (FileChannel channel = FileChannel.open(manifest, StandardOpenOption.WRITE)) {
      LogWriter writer = new LogWriter(channel, LogFile.UNNUMBERED, end);
      writer.begin(edit.position());
      writer.write(Arrays.copyOf(edit.array(), edit.position()));
      channel.truncate(writer.end());
    }
  }

  /** All places and sizes are below 128, and so take one byte. */
  private static byte[] table(byte[] key, byte[] value) {
    ByteBuffer out = ByteBuffer.allocate(256).order(ByteOrder.LITTLE_ENDIAN);
    byte[] data = block(out, key, value);
    byte[] meta = block(out, new byte[0], new byte[0]);
    byte[] index = block(out, key, data);
    int end = out.position() + FOOTER_BYTES;
    out.put(meta).put(index).putLong(end - Long.BYTES, MAGIC);
    return Arrays.copyOf(out.array(), end);
  }

  /** Writes a block with one entry, or none for an empty key. Returns its place and size. */
  private static byte[] block(ByteBuffer out, byte[] key, byte[] value) {
    int begin = out.position();
    if (key.length > 0) {
      out.put((byte) 0).put((byte) key.length).put((byte) value.length).put(key).put(value);
    }
    int size = out.putInt(0).putInt(1).position() - begin;
    CRC32C crc = new CRC32C();
    crc.update(out.put((byte) 0).array(), begin, size + 1);
    out.putInt(Integer.rotateRight((int) crc.getValue(), 15) + 0xa282ead8);
    return new byte[] {(byte) begin, (byte) size};
  }
}

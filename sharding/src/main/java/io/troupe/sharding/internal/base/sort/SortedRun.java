package io.troupe.sharding.internal.base.sort;

import io.troupe.persistence.ScratchFile;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;

/** Entries in a temporary file, which are written in the order of their keys and then read once. */
final class SortedRun implements Closeable {
  /** A larger entry is alone in its block, and so is in memory only when its turn has come. */
  private static final int BLOCK_BYTES = 256 << 10;

  private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;
  private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);

  private record Block(long firstKey, ScratchFile.Place place) {}

  private final ScratchFile file;
  private final Queue<Block> blocks = new ArrayDeque<>();
  private ByteArrayOutputStream written = new ByteArrayOutputStream();
  private ByteBuffer read = EMPTY;

  SortedRun(Path directory) throws IOException {
    this.file = ScratchFile.create(directory);
  }

  void add(long key, byte[] value) throws IOException {
    if ((long) written.size() + value.length > BLOCK_BYTES) {
      flush();
    }
    written.writeBytes(ByteBuffer.allocate(HEADER_BYTES).putLong(key).putInt(value.length).array());
    written.writeBytes(value);
  }

  /** Call it after the last {@link #add}. */
  void flush() throws IOException {
    if (written.size() > 0) {
      byte[] block = written.toByteArray();
      blocks.add(new Block(ByteBuffer.wrap(block).getLong(), file.append(block)));
      written = new ByteArrayOutputStream();
    }
  }

  boolean hasNext() {
    return read.hasRemaining() || !blocks.isEmpty();
  }

  long nextKey() {
    return read.hasRemaining() ? read.getLong(read.position()) : blocks.element().firstKey();
  }

  byte[] takeValue() throws IOException {
    if (!read.hasRemaining()) {
      read = ByteBuffer.wrap(file.read(blocks.remove().place()));
    }
    read.getLong();
    byte[] value = new byte[read.getInt()];
    read.get(value);
    read = read.hasRemaining() ? read : EMPTY;
    return value;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}

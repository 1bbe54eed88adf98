package io.troupe.persistence.database;

import io.troupe.persistence.Varints;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.util.zip.CRC32C;

/**
 * Writes records in LevelDB's log format, which {@link LogFile} describes and reads. It syncs
 * nothing.
 *
 * <p>Threads: one.
 */
public final class LogWriter implements AutoCloseable {
  private static final int BUFFER_BLOCKS = 8;

  /** A header of zeros behind the last record, also if that leaves no room for one in its block. */
  private static final byte[] END = new byte[2 * LogFile.HEADER_BYTES];

  private FileChannel channel;
  private long number;
  private final ByteBuffer buffer =
      ByteBuffer.allocateDirect(BUFFER_BLOCKS * LogFile.BLOCK_BYTES).order(ByteOrder.LITTLE_ENDIAN);
  private final CRC32C crc = new CRC32C();
  private final ByteBuffer varint = ByteBuffer.allocate(Varints.BYTES_MOST);

  /** The place in the file where the buffer begins. */
  private long flushed;

  /** The bytes of the record that no fragment has room for yet. */
  private long left;

  private boolean begins;
  private int fragment;
  private int fragmentEnd;

  /**
   * Continues a file at {@code end}.
   *
   * @param number that the checksums cover, or {@link LogFile#UNNUMBERED}
   */
  public LogWriter(FileChannel channel, long number, long end) {
    this.channel = channel;
    this.number = number;
    this.flushed = end;
  }

  /** Continues at the beginning of another file, and closes the one before. */
  public void moveTo(FileChannel next, long nextNumber) throws IOException {
    channel.close();
    channel = next;
    number = nextNumber;
    flushed = 0;
  }

  /** Ends a file before its first record. */
  public static void clear(FileChannel channel) throws IOException {
    channel.write(ByteBuffer.wrap(END), 0);
  }

  /**
   * Begins a record of so many bytes. {@link #write} must give all of them.
   *
   * @return where it begins in the file
   */
  public long begin(long recordBytes) throws IOException {
    left = recordBytes;
    begins = true;
    openFragment();
    return flushed + fragment;
  }

  public void write(byte[] bytes) throws IOException {
    write(bytes, bytes.length);
  }

  /** Writes the length of some bytes, which are in two arrays, as a varint, then the bytes. */
  void writeSized(byte[] begin, byte[] rest) throws IOException {
    Varints.put(varint.clear(), begin.length + rest.length);
    write(varint.array(), varint.position());
    write(begin);
    write(rest);
  }

  private void write(byte[] bytes, int length) throws IOException {
    int done = 0;
    while (done < length) {
      if (buffer.position() == fragmentEnd) {
        closeFragment();
        openFragment();
      }
      int count = Math.min(length - done, fragmentEnd - buffer.position());
      buffer.put(bytes, done, count);
      done += count;
    }
  }

  /**
   * Ends the record, and gives it to the operating system. A few zeros follow it in the file.
   *
   * @return where it ends in the file
   */
  public long end() throws IOException {
    if (left > 0 || buffer.position() < fragmentEnd) {
      throw new IllegalStateException("a record has fewer bytes than were announced");
    }
    closeFragment();
    if (buffer.remaining() < END.length) {
      flush();
    }
    buffer.put(END);
    flush();
    flushed -= END.length;
    return flushed;
  }

  private void openFragment() throws IOException {
    if (buffer.remaining() < LogFile.HEADER_BYTES + LogFile.BLOCK_BYTES) {
      flush();
    }
    int inBlock = LogFile.BLOCK_BYTES - (int) ((flushed + buffer.position()) % LogFile.BLOCK_BYTES);
    if (inBlock < LogFile.HEADER_BYTES) {
      buffer.put(new byte[inBlock]);
      inBlock = LogFile.BLOCK_BYTES;
    }
    fragment = buffer.position();
    int length = (int) Math.min(left, inBlock - LogFile.HEADER_BYTES);
    left -= length;
    buffer.position(fragment + LogFile.HEADER_BYTES);
    fragmentEnd = buffer.position() + length;
  }

  private void closeFragment() {
    int length = fragmentEnd - fragment - LogFile.HEADER_BYTES;
    buffer.put(fragment + LogFile.TYPE_AT, LogFile.type(begins, left == 0));
    ByteBuffer typeAndData = buffer.slice(fragment + LogFile.TYPE_AT, 1 + length);
    buffer.putInt(fragment, LogFile.checksum(crc, number, typeAndData));
    buffer.putShort(fragment + LogFile.LENGTH_AT, (short) length);
    begins = false;
  }

  private void flush() throws IOException {
    buffer.flip();
    while (buffer.hasRemaining()) {
      flushed += channel.write(buffer, flushed);
    }
    buffer.clear();
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}

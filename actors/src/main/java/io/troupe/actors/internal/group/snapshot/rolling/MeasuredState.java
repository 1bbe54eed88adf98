package io.troupe.actors.internal.group.snapshot.rolling;

import java.io.IOException;
import java.io.InputStream;
import java.util.function.LongSupplier;
import java.util.zip.CRC32C;

/**
 * The length and the checksum of a frozen state. A follower at level 7 needs them with the first
 * chunk, so the state is read once more for it.
 */
public record MeasuredState(long lengthBytes, int checksum) {
  private static final int BUFFER_BYTES = 64 << 10;

  /**
   * Reads a stream to its end. Blocks.
   *
   * @param onProgress runs every {@code progressNanos}, as the leader keeps its log only for a copy
   *     that moves
   */
  public static MeasuredState of(
      InputStream in, LongSupplier clock, long progressNanos, Runnable onProgress)
      throws IOException {
    CRC32C crc = new CRC32C();
    long length = 0;
    long toldNanos = clock.getAsLong();
    byte[] buffer = new byte[BUFFER_BYTES];
    for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
      crc.update(buffer, 0, count);
      length += count;
      long now = clock.getAsLong();
      if (now - toldNanos >= progressNanos) {
        toldNanos = now;
        onProgress.run();
      }
    }
    return new MeasuredState(length, (int) crc.getValue());
  }
}

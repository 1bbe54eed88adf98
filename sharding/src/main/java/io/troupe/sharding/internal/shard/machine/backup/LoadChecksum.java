package io.troupe.sharding.internal.shard.machine.backup;

import java.util.zip.CRC32C;
import troupe.shaded.protobuf.ByteString;

/** The running checksum by which a restore knows that a shard has just the records that it read. */
public final class LoadChecksum {
  /** Odd, so that a difference stays whatever is added later. */
  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  private LoadChecksum() {}

  /** Returns the checksum after one more record. It is 0 before the first. */
  public static long add(long checksum, ByteString record) {
    CRC32C crc = new CRC32C();
    crc.update(record.asReadOnlyByteBuffer());
    return (checksum + 1) * MULTIPLIER + crc.getValue();
  }
}

package io.troupe.persistence.commit;

import io.troupe.fuzz.Decoder;
import io.troupe.fuzz.Inputs;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.LogFile;
import io.troupe.persistence.database.LogScan;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Reads a file of the commit log, and its batches. If the first byte is odd, the checksums are made
 * right, which a fuzzer cannot do.
 */
public final class CommitLogDecoder implements Decoder {
  private static final int HEADER_BYTES = 7;

  /** A batch with a put and a deletion, and one in two fragments. */
  private static final String TWO_BATCHES =
      "00000000 1400 01 0100000000000000 02000000 01016b0176 00016b"
          + "00000000 0c00 02 0300000000000000 01000000"
          + "00000000 0500 04 01016b0176";

  private final Path file = Inputs.newDirectory().resolve("1.log");

  @Override
  public List<byte[]> seeds() {
    byte[] log = HexFormat.of().parseHex(TWO_BATCHES.replace(" ", ""));
    return List.of(Inputs.of(1, log), Inputs.of(0, sealed(log.clone())));
  }

  @Override
  public void decode(byte[] input) throws IOException {
    byte[] log = Inputs.rest(input);
    Files.write(file, Inputs.choice(input, 2) == 1 ? sealed(log) : log);
    LogScan.ofUnnumbered(List.of(file), 0);
    LogFile.scan(
        file,
        LogFile.UNNUMBERED,
        (record, begin, end) -> {
          ByteBuffer batch = ByteBuffer.wrap(record).order(ByteOrder.LITTLE_ENDIAN);
          CommitLog.read(
              file, batch.position(LogFile.BATCH_HEADER_BYTES), batch.getInt(Long.BYTES));
        });
  }

  private static byte[] sealed(byte[] log) {
    ByteBuffer bytes = ByteBuffer.wrap(log).order(ByteOrder.LITTLE_ENDIAN);
    int at = 0;
    while (at + HEADER_BYTES <= log.length) {
      int end = at + HEADER_BYTES + Short.toUnsignedInt(bytes.getShort(at + Integer.BYTES));
      if (end <= log.length) {
        CRC32C crc = new CRC32C();
        crc.update(log, at + HEADER_BYTES - 1, end - at - HEADER_BYTES + 1);
        bytes.putInt(at, Integer.rotateRight((int) crc.getValue(), 15) + 0xa282ead8);
      }
      at = end;
    }
    return log;
  }

  @Override
  public List<Class<? extends Exception>> declared() {
    return List.of(JournalException.Damaged.class);
  }
}

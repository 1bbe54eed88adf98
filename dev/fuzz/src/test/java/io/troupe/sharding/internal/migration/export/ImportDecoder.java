package io.troupe.sharding.internal.migration.export;

import io.troupe.fuzz.Decoder;
import io.troupe.fuzz.Inputs;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/** Reads an exported file. What is accepted must be the same when it is written and read again. */
public final class ImportDecoder implements Decoder {
  private static final int MAX_OBJECT_BYTES = 1 << 20;

  @Override
  public List<byte[]> seeds() throws IOException {
    return List.of(
        Files.readAllBytes(Inputs.golden("sharding").resolve("export-1.jsonl")),
        Files.readAllBytes(Inputs.golden("sharding").resolve("export-2.jsonl")));
  }

  @Override
  public void decode(byte[] input) throws IOException {
    List<BackupRecord> records = read(input);
    ByteArrayOutputStream again = new ByteArrayOutputStream();
    ExportWriter writer = new ExportWriter(again, ExportWriter.VERSION);
    for (BackupRecord record : records) {
      writer.add(record);
    }
    writer.end();
    try {
      if (!read(again.toByteArray()).equals(records)) {
        throw new AssertionError("the records have changed");
      }
    } catch (BadLineException e) {
      throw new AssertionError("its own export is refused", e);
    }
  }

  private static List<BackupRecord> read(byte[] file) throws IOException {
    List<BackupRecord> records = new ArrayList<>();
    ExportReader.read(new ByteArrayInputStream(file), MAX_OBJECT_BYTES, records::add);
    return records;
  }

  @Override
  public List<Class<? extends Exception>> declared() {
    return List.of(BadLineException.class);
  }
}

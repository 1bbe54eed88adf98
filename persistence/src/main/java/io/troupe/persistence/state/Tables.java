package io.troupe.persistence.state;

import io.troupe.persistence.database.FileCheck;
import io.troupe.persistence.database.JournalDamage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.RocksDB;

/**
 * Compares tables with the checksums that RocksDB has recorded for the whole files. That covers
 * every byte, whatever is cached. One thread at a time.
 */
final class Tables {
  private static final int PIECE_BYTES = 64 << 10;

  private final Handle handle;
  private final Deque<LiveFileMetaData> left = new ArrayDeque<>();
  private boolean hasBegun;

  Tables(Handle handle) {
    this.handle = handle;
  }

  List<LiveFileMetaData> live() {
    return handle.call(RocksDB::getLiveFilesMetaData);
  }

  Set<Path> liveFiles() {
    return live().stream().map(this::fileOf).collect(Collectors.toSet());
  }

  private Path fileOf(LiveFileMetaData table) {
    return handle.files().resolve(table.fileName().replace("/", ""));
  }

  /** See {@code StateDatabase#verifyNext}. */
  long verifyNext() throws IOException {
    handle.requireOpen();
    if (!hasBegun) {
      left.addAll(live());
      hasBegun = true;
    }
    while (!left.isEmpty()) {
      LiveFileMetaData table = left.remove();
      Path file = fileOf(table);
      try {
        if (isIntact(table)) {
          return table.size();
        }
        requireMerged(file, "is damaged");
      } catch (NoSuchFileException missing) {
        if (!Files.isDirectory(handle.files())) {
          throw missing;
        }
        requireMerged(file, "is missing");
      }
    }
    hasBegun = false;
    return 0;
  }

  private void requireMerged(Path file, String otherwise) {
    if (liveFiles().contains(file)) {
      throw JournalDamage.of(file, otherwise);
    }
  }

  boolean isIntact(LiveFileMetaData table) throws IOException {
    return FileCheck.passes(
        fileOf(table), file -> Arrays.equals(checksumOf(file), table.fileChecksum()));
  }

  /** Returns false if a file has a bad sector. */
  static boolean isReadable(Path table) throws IOException {
    return FileCheck.passes(
        table,
        file -> {
          checksumOf(file);
          return true;
        });
  }

  private static byte[] checksumOf(FileChannel file) throws IOException {
    CRC32C crc = new CRC32C();
    ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES);
    long size = file.size();
    for (long at = 0; at < size && file.read(piece.clear(), at) > 0; at += piece.limit()) {
      crc.update(piece.flip());
    }
    return ByteBuffer.allocate(Integer.BYTES).putInt((int) crc.getValue()).array();
  }
}

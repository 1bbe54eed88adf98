package io.troupe.persistence.database;

import io.troupe.persistence.Directories;
import io.troupe.persistence.FilePlace;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the tables of a closed database that its manifest does not name: those of an unfinished
 * merge, and replaced ones that a reader has kept. LevelDB deletes them when it opens. But a node
 * does not open its database below the disk's floor, where these tables would hold the disk for
 * good.
 */
final class UnusedTables {
  private static final Logger LOG = LoggerFactory.getLogger(UnusedTables.class);

  private UnusedTables() {}

  /**
   * Deletes nothing unless the directory is in its place, the manifest is whole and durable, and
   * all its files are there.
   */
  static void delete(FilePlace directory) {
    Path database = directory.path();
    try {
      Manifest manifest = Manifest.read(Manifest.fileOf(database));
      Map<Long, Path> tables = Manifest.tablesIn(database);
      if (directory.whyLost().isPresent()
          || manifest.end() != Files.size(manifest.file())
          || !tables.keySet().containsAll(manifest.tables().keySet())
          || !Manifest.logsIn(database).containsKey(manifest.logNumber())) {
        return;
      }
      MergedTables.requireIntact(database, manifest);
      writeAgain(manifest.file());
      Directories.sync(database);
      for (Map.Entry<Long, Path> table : tables.entrySet()) {
        if (!manifest.hasTable(table.getKey())) {
          Files.deleteIfExists(table.getValue());
        }
      }
    } catch (IOException | RuntimeException failed) { // the next opening reports any damage
      LOG.debug("The unused tables in {} could not be deleted", database, failed);
    }
  }

  /** After a sync that has failed, a further sync succeeds without writing those bytes (R14). */
  private static void writeAgain(Path file) throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      ByteBuffer piece = ByteBuffer.allocate(64 << 10);
      while (channel.read(piece.clear(), channel.position()) > 0) {
        piece.flip();
        while (piece.hasRemaining()) {
          channel.write(piece);
        }
      }
      channel.force(true);
    }
  }
}

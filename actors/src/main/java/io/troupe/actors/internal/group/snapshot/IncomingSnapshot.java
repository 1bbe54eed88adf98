package io.troupe.actors.internal.group.snapshot;

import io.troupe.persistence.DurableFileWriter;
import io.troupe.protocols.raft.Output.StoreSnapshotChunk;
import io.troupe.protocols.raft.SnapshotFile;
import java.io.Closeable;
import java.io.IOException;

/**
 * A leader's snapshot on its way to this node: the chunks of one file, in order. It becomes a
 * snapshot of this node when all of it has arrived and is what the leader has. Blocks.
 */
final class IncomingSnapshot implements Closeable {
  private final SnapshotFile file;
  private final DurableFileWriter writer;

  IncomingSnapshot(SnapshotFile file, DurableFileWriter writer) {
    this.file = file;
    this.writer = writer;
  }

  /** Returns the index of the last entry that it covers. */
  long index() {
    return file.position().index();
  }

  /** Returns how many leading bytes of {@code wanted} are here; 0 if this is another file. */
  long keptOf(SnapshotFile wanted) {
    return file.isSameAs(wanted) ? writer.position() : 0;
  }

  /**
   * Keeps the chunk if it goes on where the last one ended.
   *
   * @return whether the whole file is durable now
   * @throws io.troupe.persistence.CorruptFileException if all has arrived and is not what the
   *     leader has
   */
  boolean keep(StoreSnapshotChunk chunk) throws IOException {
    if (!file.isSameAs(chunk.file()) || writer.position() != chunk.offset()) {
      return false;
    }
    writer.append(chunk.offset(), chunk.chunk().asReadOnlyBuffer());
    SnapshotFile named = chunk.file();
    if (named.isOpen() || writer.position() < named.lengthBytes()) {
      return false;
    }
    writer.commit(named.lengthBytes(), named.checksum());
    return true;
  }

  /** Forgets what has arrived, unless it is complete. */
  @Override
  public void close() throws IOException {
    writer.close();
  }
}

package io.troupe.persistence.snapshot;

import io.troupe.persistence.DurableFile;
import io.troupe.persistence.Printable;
import io.troupe.persistence.plugin.ObjectCodec;
import io.troupe.persistence.plugin.Serialized;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import scala.jdk.javaapi.OptionConverters;

/**
 * Writes and reads the file of a snapshot. It holds the state and its serialized bytes in memory,
 * once.
 *
 * <p>The file has a version, the persistence id, sequence number, timestamp, metadata if there is
 * any, and the state with its serializer id and manifest ({@code docs/internals/formats.md}).
 */
final class SnapshotCodec {
  private static final int VERSION = 1;

  private final ObjectCodec objects;

  SnapshotCodec(ActorSystem system) {
    this.objects = new ObjectCodec(system);
  }

  void write(Path file, SnapshotMetadata metadata, Object state) throws IOException {
    DurableFile.write(file, out -> write(out, metadata, state));
  }

  private void write(OutputStream target, SnapshotMetadata metadata, Object state)
      throws IOException {
    DataOutputStream out = new DataOutputStream(target);
    out.writeInt(VERSION);
    out.writeUTF(metadata.persistenceId());
    out.writeLong(metadata.sequenceNr());
    out.writeLong(metadata.timestamp());
    Optional<Object> extra = OptionConverters.toJava(metadata.metadata());
    out.writeBoolean(extra.isPresent());
    if (extra.isPresent()) {
      writeObject(out, extra.get());
    }
    writeObject(out, state);
    out.flush();
  }

  private void writeObject(DataOutputStream out, Object object) throws IOException {
    Serialized serialized = objects.serialize(object);
    out.writeInt(serialized.serializerId());
    out.writeUTF(serialized.manifest());
    out.writeInt(serialized.bytes().length);
    out.write(serialized.bytes());
  }

  /**
   * Reads a snapshot.
   *
   * @throws io.troupe.persistence.CorruptFileException if the file is damaged
   * @throws IOException if it is of another format or persistence id
   */
  SelectedSnapshot read(Path file, String persistenceId) throws IOException {
    try (DurableFile opened = DurableFile.open(file)) {
      DataInputStream in = new DataInputStream(opened.newInputStream());
      require(file, "format version", VERSION, in.readInt());
      require(file, "persistence id", persistenceId, in.readUTF());
      SnapshotMetadata metadata = new SnapshotMetadata(persistenceId, in.readLong(), in.readLong());
      if (in.readBoolean()) {
        metadata = metadata.withMetadata(readObject(in));
      }
      return SelectedSnapshot.create(metadata, readObject(in));
    }
  }

  private Object readObject(DataInputStream in) throws IOException {
    int serializerId = in.readInt();
    String manifest = in.readUTF();
    byte[] bytes = new byte[in.readInt()];
    in.readFully(bytes);
    return objects.deserialize(new Serialized(serializerId, manifest, bytes));
  }

  private static void require(Path file, String field, Object expected, Object found)
      throws IOException {
    if (!expected.equals(found)) {
      throw new IOException(
          Printable.of(
              "snapshot " + file + ": " + field + ": expected " + expected + ", found " + found));
    }
  }
}

package io.troupe.actors.internal.transport.history;

import io.troupe.actors.internal.wire.RunHistory;
import io.troupe.persistence.DurableFile;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps what a {@link StaleDiskDetector} knows for its next run. Thread-safe; blocks. */
final class HistoryFile {
  private static final Logger LOG = LoggerFactory.getLogger(HistoryFile.class);
  private static final int FORMAT = 1;

  /**
   * All that the file holds.
   *
   * @param firstLogName see {@link StaleDiskDetector#firstLogName}
   */
  record Content(long firstLogName, List<GroupId> setAside, List<RunHistory> histories) {}

  private final Path file;
  private final Path admitted;
  private boolean isFailing;
  private boolean isClosed;

  HistoryFile(Path file) {
    this.file = file;
    this.admitted = file.resolveSibling("copy-admitted");
  }

  Content read() throws IOException {
    try {
      return Files.exists(file)
          ? decode(DurableFile.readAll(file))
          : new Content(0, List.of(), List.of());
    } catch (IOException | IllegalArgumentException unusable) {
      throw new IOException(
          "%s is unusable (%s): set the directory aside, and replace this node's disk"
              .formatted(file, unusable),
          unusable);
    }
  }

  /** Returns whether an old copy was admitted while replicas were set aside. */
  boolean isCopyAdmitted() {
    return Files.exists(admitted);
  }

  /** Returns whether the content is durable. */
  synchronized boolean write(Content content, boolean isCopyAdmitted) {
    if (isClosed) {
      return false;
    }
    try {
      if (isCopyAdmitted && !isCopyAdmitted()) {
        DurableFile.write(admitted, out -> {});
      }
      byte[] bytes = encode(content);
      DurableFile.write(file, out -> out.write(bytes));
      isFailing = false;
    } catch (IOException failed) {
      if (!isFailing) {
        LOG.warn(
            "{} cannot be written, so a stale disk may go unnoticed: {}", file, failed.toString());
      }
      isFailing = true;
    }
    return !isFailing;
  }

  /** Returns when no write is under way, and none will begin. */
  synchronized void close() {
    isClosed = true;
  }

  static byte[] encode(Content content) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeInt(FORMAT);
    out.writeLong(content.firstLogName());
    out.writeInt(content.setAside().size());
    for (GroupId group : content.setAside()) {
      out.writeUTF(group.value());
    }
    for (RunHistory history : content.histories()) {
      out.writeUTF(history.node().value());
      out.writeLong(history.directory().getMostSignificantBits());
      out.writeLong(history.directory().getLeastSignificantBits());
      out.writeLong(history.incarnation());
      out.writeBoolean(history.takesPart());
      out.writeLong(history.settled());
      out.writeByte(history.runs().size());
      for (RunHistory.Run run : history.runs()) {
        out.writeLong(run.incarnation());
        out.writeLong(run.count());
      }
    }
    return bytes.toByteArray();
  }

  static Content decode(byte[] bytes) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
    int format = in.readInt();
    if (format != FORMAT) {
      throw new IOException("its format is " + format);
    }
    long firstLogName = in.readLong();
    List<GroupId> setAside = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      setAside.add(new GroupId(in.readUTF()));
    }
    List<RunHistory> histories = new ArrayList<>();
    while (in.available() > 0) {
      histories.add(readHistory(in));
    }
    return new Content(firstLogName, setAside, histories);
  }

  private static RunHistory readHistory(DataInputStream in) throws IOException {
    NodeId node = new NodeId(in.readUTF());
    UUID directory = new UUID(in.readLong(), in.readLong());
    long incarnation = in.readLong();
    boolean takesPart = in.readBoolean();
    long settled = in.readLong();
    List<RunHistory.Run> runs = new ArrayList<>();
    for (int left = in.readUnsignedByte(); left > 0; left--) {
      runs.add(new RunHistory.Run(in.readLong(), in.readLong()));
    }
    return new RunHistory(node, directory, incarnation, takesPart, runs, settled);
  }
}

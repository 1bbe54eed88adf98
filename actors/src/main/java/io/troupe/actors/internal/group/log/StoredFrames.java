package io.troupe.actors.internal.group.log;

import io.troupe.actors.internal.common.JournalPlugin;
import io.troupe.actors.internal.wire.journal.LogEventSerializer;
import io.troupe.persistence.JournalException;
import io.troupe.protocols.Frame;
import io.troupe.protocols.raft.LogEvent.FrameAppended;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Lets the commands of a log's durable frames leave the heap, and reads them back from the journal
 * for a follower or a machine that is behind. A read that fails throws {@link
 * UncheckedIOException}. Thread-safe.
 */
final class StoredFrames {
  private static final LogEventSerializer SERIALIZER = new LogEventSerializer();

  private final String persistenceId;
  private final JournalPlugin.Reader journal;
  private final RecentFrames recent;

  StoredFrames(String persistenceId, JournalPlugin.Reader journal, RecentFrames recent) {
    this.persistenceId = persistenceId;
    this.journal = journal;
    this.recent = recent;
  }

  /** Takes a frame that the journal has under this sequence number. */
  void add(Frame frame, long sequenceNr) {
    if (frame.kind() == Frame.Kind.COMMANDS) {
      recent.add(frame.commands(), () -> read(sequenceNr));
    }
  }

  private byte[] read(long sequenceNr) {
    try {
      Object appended =
          journal
              .read(persistenceId, sequenceNr, SERIALIZER::fromBinary)
              .orElseThrow(() -> new IOException("it is gone"));
      return ((FrameAppended) appended).frame().commands().sharedArray();
    } catch (IOException | JournalException failed) {
      throw new UncheckedIOException(
          "event %d of %s cannot be read back from the journal: %s"
              .formatted(sequenceNr, persistenceId, failed.getMessage()),
          new IOException(failed));
    }
  }
}

package io.troupe.persistence.tools;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.ProgressListener;
import io.troupe.persistence.store.EventRecord;
import io.troupe.persistence.store.NewJournal;
import io.troupe.persistence.store.StateRecord;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/** Reads what {@link Export} has written, into a new journal. */
final class Import {
  private static final int EVENTS_BETWEEN_TELLING = 1_000;
  private static final int MAX_RECORD_BYTES = 1 << 30;
  private static final int MAX_ID_BYTES = 1 << 20;

  private final CheckedInputStream checked;
  private final DataInputStream in;
  private final NewJournal journal;
  private final ProgressListener progress;
  private long bytes;

  private Import(InputStream source, NewJournal journal, ProgressListener progress) {
    this.checked = new CheckedInputStream(new BufferedInputStream(source, 1 << 16), new CRC32C());
    this.in = new DataInputStream(checked);
    this.journal = journal;
    this.progress = progress;
  }

  /** Makes the journal, and returns how many events it has. */
  static long run(InputStream source, Path directory, ProgressListener progress)
      throws IOException {
    return NewJournal.make(directory, journal -> new Import(source, journal, progress).read());
  }

  private long read() throws IOException {
    try {
      byte[] magic = in.readNBytes(Export.MAGIC.length);
      if (!Arrays.equals(magic, Export.MAGIC)) {
        throw new JournalException.Damaged("this is not an export of a journal");
      }
      int version = in.readInt();
      if (version != Export.VERSION) {
        throw new JournalException.Damaged(
            "this export has version " + version + ", expected " + Export.VERSION);
      }
      readItems();
      return journal.events();
    } catch (EOFException e) {
      throw new JournalException.Damaged(
          "the export is cut off after " + journal.events() + " events", e);
    }
  }

  private void readItems() throws IOException {
    try {
      byte kind = in.readByte();
      while (kind == Export.STREAM) {
        journal.stream(text(), in.readLong(), in.readLong());
        kind = in.readByte();
        while (kind == Export.EVENT) {
          event();
          kind = in.readByte();
        }
      }
      while (kind == Export.STATE) {
        String id = text();
        journal.state(id, StateRecord.ofBytes(id, sized(MAX_RECORD_BYTES)));
        kind = in.readByte();
      }
      end(kind);
    } catch (JournalException.Damaged e) {
      throw new JournalException.Damaged(
          "the export is damaged after " + journal.events() + " events", e);
    }
  }

  private void event() throws IOException {
    long sequenceNr = in.readLong();
    byte[] record = sized(MAX_RECORD_BYTES);
    journal.event(EventRecord.ofBytes(sequenceNr, record));
    bytes += record.length;
    if (journal.events() % EVENTS_BETWEEN_TELLING == 1) {
      progress.at(bytes, 0);
    }
  }

  private String text() throws IOException {
    return new String(sized(MAX_ID_BYTES), UTF_8);
  }

  private byte[] sized(int most) throws IOException {
    int length = in.readInt();
    if (length < 0 || length > most) {
      throw new JournalException.Damaged("a length of " + length + " is impossible");
    }
    byte[] bytes = in.readNBytes(length);
    if (bytes.length < length) {
      throw new EOFException();
    }
    return bytes;
  }

  private void end(byte kind) throws IOException {
    long expectedStreams = in.readLong();
    long expectedEvents = in.readLong();
    long expectedStates = in.readLong();
    long nextOffset = in.readLong();
    int crc = (int) checked.getChecksum().getValue();
    if (kind != Export.END
        || expectedStreams != journal.streams()
        || expectedEvents != journal.events()
        || expectedStates != journal.states()
        || in.readInt() != crc) {
      throw new JournalException.Damaged(
          "the counts or the checksum at the end of the export do not match its content");
    }
    if (nextOffset > 0) {
      journal.nextOffset(nextOffset);
    }
    progress.at(bytes, bytes);
  }
}

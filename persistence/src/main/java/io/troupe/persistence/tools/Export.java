package io.troupe.persistence.tools;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.persistence.ProgressListener;
import io.troupe.persistence.store.EventRecord;
import io.troupe.persistence.store.JournalReader;
import io.troupe.persistence.store.StateRecord;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/**
 * Writes all that is in a journal as one stream, which {@link Import} reads; the layout is in
 * {@code docs/internals/formats.md}. Events that were deleted are left out.
 */
final class Export implements JournalReader.Visitor {
  static final byte[] MAGIC = "TROUPEEX".getBytes(UTF_8);
  static final int VERSION = 1;
  static final byte STREAM = 'S';
  static final byte EVENT = 'E';
  static final byte STATE = 'D';
  static final byte END = 'Z';

  private final CheckedOutputStream checked;
  private final DataOutputStream out;
  private long streams;
  private long events;
  private long states;

  private Export(OutputStream target) {
    this.checked = new CheckedOutputStream(new BufferedOutputStream(target, 1 << 16), new CRC32C());
    this.out = new DataOutputStream(checked);
  }

  /** Returns how many events it wrote. Does not close the stream. */
  static long run(JournalReader journal, OutputStream target, ProgressListener progress)
      throws IOException {
    Export export = new Export(target);
    export.out.write(MAGIC);
    export.out.writeInt(VERSION);
    try {
      journal.readEvents(export, progress);
      journal.readStates(export::state);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    export.end(journal.nextOffset());
    return export.events;
  }

  @Override
  public void stream(String persistenceId, long deletedTo, long highestNr) {
    write(() -> {
      out.writeByte(STREAM);
      writeSized(persistenceId.getBytes(UTF_8));
      out.writeLong(deletedTo);
      out.writeLong(highestNr);
    });
    streams++;
  }

  @Override
  public void event(EventRecord event) {
    write(() -> {
      out.writeByte(EVENT);
      out.writeLong(event.sequenceNr());
      writeSized(event.toBytes());
    });
    events++;
  }

  private void state(String persistenceId, StateRecord state) {
    write(() -> {
      out.writeByte(STATE);
      writeSized(persistenceId.getBytes(UTF_8));
      writeSized(state.toBytes(persistenceId));
    });
    states++;
  }

  private void end(long nextOffset) throws IOException {
    out.writeByte(END);
    out.writeLong(streams);
    out.writeLong(events);
    out.writeLong(states);
    out.writeLong(nextOffset);
    out.writeInt((int) checked.getChecksum().getValue());
    out.flush();
  }

  private void writeSized(byte[] bytes) throws IOException {
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  private interface Item {
    void write() throws IOException;
  }

  private static void write(Item item) {
    try {
      item.write();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

package io.troupe.persistence.tools;

import io.troupe.persistence.DataDirectoryException;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.ProgressListener;
import io.troupe.persistence.commit.Backup;
import io.troupe.persistence.commit.JournalSettings;
import io.troupe.persistence.commit.WrongDirectory;
import io.troupe.persistence.store.JournalReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * The operator's tools for the directory of a journal that no process uses: statistics,
 * verification, a look at events, export and import. A backup is possible also while the journal is
 * used.
 *
 * <p>Opening a journal does what a node does at its start. Damage is refused before anything is
 * changed, and the unfinished end of a log is cut off and kept in {@code cut/}. A journal of an
 * earlier release is upgraded.
 *
 * <p>Not thread-safe.
 */
public final class JournalFiles implements AutoCloseable {
  private final JournalReader journal;

  private JournalFiles(JournalReader journal) {
    this.journal = journal;
  }

  /**
   * Opens a journal that exists. This waits until LevelDB has recovered.
   *
   * @throws DataDirectoryException if there is none, or it is in use
   * @throws JournalException.Damaged if something is missing or altered
   */
  public static JournalFiles open(Path directory) throws IOException {
    WrongDirectory.requireJournal(directory);
    return new JournalFiles(JournalReader.open(JournalSettings.of(directory)));
  }

  /**
   * The number and size of the events of one persistence id.
   *
   * @param events how many there are
   * @param bytes how many bytes these events have, as they were serialized
   * @param lowestNr sequence number of the first of them; 0 if there is none
   * @param highestNr sequence number of the newest event ever, deleted or not
   * @param deletedTo events up to here were deleted; 0 if none was
   */
  public record IdStatistics(
      String persistenceId,
      long events,
      long bytes,
      long lowestNr,
      long highestNr,
      long deletedTo) {}

  /**
   * Returns what is stored under each persistence id, by the order of their first events. Reads
   * everything.
   */
  public List<IdStatistics> statistics(ProgressListener progress) throws IOException {
    Statistics statistics = new Statistics();
    journal.readEvents(statistics, progress);
    return statistics.ids();
  }

  /**
   * The number of durable states that are stored.
   *
   * @param states how many there are
   * @param deleted how many are deleted, so that only the revision is left
   * @param bytes how many bytes the states have, as they were serialized
   */
  public record StateStatistics(long states, long deleted, long bytes) {}

  /**
   * Reads all durable states.
   *
   * @throws JournalException.Damaged at one that is altered
   */
  public StateStatistics stateStatistics() {
    long[] counts = new long[3];
    journal.readStates((persistenceId, record) -> {
      counts[record.state().isNone() ? 1 : 0]++;
      counts[2] += record.state().bytes().length;
    });
    return new StateStatistics(counts[0], counts[1], counts[2]);
  }

  /**
   * Checks that every record is unaltered, no event is missing between two others, and names, tags
   * and events agree. Reads everything.
   *
   * @return a line for each of the first hundred problems, and one that counts the rest
   */
  public List<String> verify(ProgressListener progress) throws IOException {
    return journal.verify(progress);
  }

  /**
   * An event as it is stored. The tags have no order, and the bytes are as they were serialized.
   */
  public record Dumped(
      long sequenceNr,
      long timestamp,
      String writerUuid,
      String eventManifest,
      List<String> tags,
      int serializerId,
      String serializerManifest,
      ByteBuffer bytes) {}

  /**
   * Passes events of one persistence id to the consumer, in order.
   *
   * @return how many there were
   * @throws JournalException.Damaged at an event that is missing or altered
   */
  public long dump(String persistenceId, long from, long to, Consumer<Dumped> consumer) {
    long[] events = {0};
    journal.readEvents(
        persistenceId,
        from,
        to,
        record -> {
          events[0]++;
          consumer.accept(
              new Dumped(
                  record.sequenceNr(),
                  record.timestamp(),
                  record.writerUuid(),
                  record.eventManifest(),
                  record.tags(),
                  record.event().serializerId(),
                  record.event().manifest(),
                  ByteBuffer.wrap(record.event().bytes()).asReadOnlyBuffer()));
        });
    return events[0];
  }

  /**
   * Writes all that is stored as a portable stream; see {@code docs/internals/formats.md}.
   *
   * @return how many events it has
   */
  public long exportTo(OutputStream out, ProgressListener progress) throws IOException {
    return Export.run(journal, out, progress);
  }

  /**
   * Creates a journal from an exported stream. The directory gets its name when it is complete. An
   * interruption leaves only {@code DIRECTORY.importing}, which the next import replaces.
   *
   * @return how many events it has
   * @throws DataDirectoryException if there is something in the directory
   * @throws JournalException.Damaged if the stream is cut off or altered
   */
  public static long importFrom(InputStream in, Path directory, ProgressListener progress)
      throws IOException {
    return Import.run(in, directory, progress);
  }

  /**
   * Copies a journal that this process or another one may be using. That process is not disturbed:
   * no lock is taken, and no write waits. The backup holds every event that was acknowledged before
   * this was called, and may hold later ones. The directory gets its name when it is complete;
   * until then it is called {@code TARGET.backing-up}.
   *
   * <p>On the same file system the tables are hard-linked, which takes neither time nor space; but
   * such a backup does not survive a failure of that disk. The backup has an identity of its own.
   *
   * @return how many bytes the files of the backup have
   * @throws DataDirectoryException if there is no journal, or the target is not empty or lies in it
   * @throws JournalException.Damaged if the backup is incomplete
   */
  public static long backup(Path directory, Path target, ProgressListener progress)
      throws IOException {
    WrongDirectory.requireJournal(directory);
    WrongDirectory.requireOutside(directory, target);
    return Backup.run(directory, target, progress);
  }

  @Override
  public void close() {
    journal.close();
  }
}

package io.troupe.persistence.commit;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import io.troupe.persistence.DiskSpace;
import io.troupe.persistence.database.DatabaseOptions;
import io.troupe.persistence.internal.settings.Heap;
import io.troupe.persistence.internal.settings.PluginSections;
import io.troupe.persistence.internal.settings.Section;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/**
 * The checked settings of a journal.
 *
 * @param fsync whether an acknowledgement waits for the disk
 * @param verifyChecksums whether LevelDB verifies its blocks when it reads them; the checksums of
 *     events are always verified
 * @param useNative whether to try native LevelDB first
 * @param maxBatchBytes a batch of this size takes no further write
 * @param maxQueuedBytes how many bytes may wait to become durable
 * @param maxQueuedEvents how many entries may wait to become durable
 * @param writeBufferBytes about so many bytes of the newest entries are read from the log that made
 *     them durable
 * @param inHeap what the heap has room for
 */
public record JournalSettings(
    Path directory,
    boolean fsync,
    boolean verifyChecksums,
    boolean useNative,
    int maxBatchBytes,
    int maxQueuedBytes,
    int maxQueuedEvents,
    int writeBufferBytes,
    InHeap inHeap) {

  /**
   * The bounds that follow the heap.
   *
   * @param queuedBytes no further write is taken while so many bytes wait. The last write may have
   *     any size within {@code maxQueuedBytes}
   * @param queuedEvents the same for entries
   * @param fileEntries a file of the commit log gets no more entries than this
   */
  record InHeap(int queuedBytes, int queuedEvents, int fileEntries) {}

  /** A young event takes some 40 bytes of heap. */
  private static final int FILE_ENTRIES = Heap.ofJvm().budget(64 << 10);

  /** The number of full files of the commit log that are kept for reading. */
  static final int YOUNG_FILES = 8;

  /** LevelDB merges tables less often if they are large. */
  private static final int DATABASE_BUFFER_PART = 2;

  private static final int DATABASE_BUFFER_LEAST = 64 << 10;
  private static final int DATABASE_BUFFER_MOST = 64 << 20;

  private static final String SECTION = "troupe.persistence.leveldb.journal";

  /** Makes settings whose queue has the given bounds in any heap. */
  public JournalSettings(
      Path directory,
      boolean fsync,
      boolean verifyChecksums,
      boolean useNative,
      int maxBatchBytes,
      int maxQueuedBytes,
      int maxQueuedEvents,
      int writeBufferBytes) {
    this(
        directory,
        fsync,
        verifyChecksums,
        useNative,
        maxBatchBytes,
        maxQueuedBytes,
        maxQueuedEvents,
        writeBufferBytes,
        new InHeap(maxQueuedBytes, maxQueuedEvents, FILE_ENTRIES));
  }

  /** Returns default settings for a journal that is used outside an application. */
  public static JournalSettings of(Path directory) {
    Config config = ConfigFactory.load(JournalSettings.class.getClassLoader());
    Config section =
        ConfigFactory.parseMap(Map.of("dir", directory.toString()))
            .withFallback(config.getConfig(SECTION))
            .withFallback(config.getConfig("pekko.persistence.journal-plugin-fallback"));
    return of(section, SECTION);
  }

  /**
   * Returns the settings in a journal's section of the configuration.
   *
   * @param path of the section, for errors
   * @throws ConfigException if a key is unknown or a value out of bounds
   */
  public static JournalSettings of(Config config, String path) {
    Section journal = PluginSections.check(config, path, SECTION);
    journal.require(
        Set.of("fail", "off").contains(journal.text("replay-filter.mode")),
        "replay-filter.mode",
        "that could drop acknowledged events silently. Use fail (or off)");
    int queuedBytes = journal.bytes("max-queued-bytes", 1 << 10, 1 << 30);
    int queuedEvents = journal.count("max-queued-events");
    return new JournalSettings(
        journal.directory("dir"),
        journal.flag("fsync"),
        journal.flag("verify-checksums"),
        journal.flag("native"),
        journal.bytes("max-batch-bytes", 1 << 10, 1 << 30),
        queuedBytes,
        queuedEvents,
        journal.budget("write-buffer-size", 64 << 10, 1 << 30),
        new InHeap(
            journal.heapFor("max-queued-bytes").queue(queuedBytes),
            journal.heapFor("max-queued-events").queue(queuedEvents),
            FILE_ENTRIES));
  }

  /** Returns these settings with a write buffer that suits a volume. */
  JournalSettings fittedTo(DiskSpace disk) {
    return new JournalSettings(
        directory,
        fsync,
        verifyChecksums,
        useNative,
        maxBatchBytes,
        maxQueuedBytes,
        maxQueuedEvents,
        disk.journalBufferBytes(writeBufferBytes),
        inHeap);
  }

  /** Returns how large a file of the commit log gets. Space is freed by whole files. */
  int logFileBytes() {
    return writeBufferBytes / YOUNG_FILES;
  }

  DatabaseOptions databaseOptions() {
    int databaseBuffer =
        Math.max(
            DATABASE_BUFFER_LEAST,
            Math.min(DATABASE_BUFFER_MOST, writeBufferBytes / DATABASE_BUFFER_PART));
    return new DatabaseOptions(useNative, databaseBuffer, verifyChecksums, false);
  }
}

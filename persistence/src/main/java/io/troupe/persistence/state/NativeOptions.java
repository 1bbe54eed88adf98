package io.troupe.persistence.state;

import io.troupe.persistence.DiskSpace;
import io.troupe.persistence.database.StateOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.rocksdb.AbstractNativeReference;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompactionPriority;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.Env;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileManager;
import org.rocksdb.SstPartitionerFixedPrefixFactory;
import org.rocksdb.WriteBufferManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * RocksDB's options for one opening, and the native objects behind them. Close it after the
 * database.
 */
final class NativeOptions implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NativeOptions.class);

  /** The write buffer of a family takes at most the memory divided by this. */
  private static final int SHARE_OF_BUFFER = 4;

  /** The memory divided by this is left to compactions and open tables, which no cache counts. */
  private static final int SHARE_OF_UNCOUNTED = 8;

  private static final int MAX_JOBS = 16;
  private static final int CACHE_SHARD_BITS = 3;
  private static final double CACHE_SHARE_OF_INDEXES = 0.5;
  private static final int FILTER_BITS_PER_KEY = 10;
  private static final int BLOCK_BYTES = 8 << 10;
  private static final int MIN_TABLE_BYTES = 2 << 20;

  /** About four values. A scan pays for each block, and a seek for the bytes of one. */
  private static final int EVENT_BLOCK_BYTES = 16 << 10;

  private static final int EVENT_TABLE_BYTES = 16 << 20;

  /** A table of events below the new ones has only keys that share so many bytes: one shard's. */
  private static final int PARTITION_BYTES = 4;

  /**
   * The events' middle level holds so many full tables. Each merge of new tables rewrites it. A
   * smaller level would pass on smaller tables, which then stay as they are.
   */
  private static final int EVENT_TABLES_IN_MIDDLE = 6;

  /** Fixed, so that a newer RocksDB writes tables that this one reads. */
  private static final int TABLE_FORMAT = 6;

  /** New tables overlap all old keys, so few large merges rewrite less than many small ones. */
  private static final int NEW_TABLES_PER_MERGE = 12;

  /**
   * Each level is so many times the one above. A merge rewrites up to so many old bytes for a new
   * one.
   */
  private static final int LEVEL_FACTOR = 4;

  /** RocksDB's default for a step of a compaction. */
  private static final int TABLES_PER_STEP = 25;

  /** A new table with a few replaced events is cut if it spans more, so that the others stay. */
  private static final int EVENT_TABLES_PER_STEP = 4;

  /**
   * A step takes at most the room between the reserve and the floor, divided by this, and one more
   * table with all that the table overlaps. A step must fit below the reserve, or deletions would
   * give no room back to a full store.
   */
  private static final int SHARE_OF_STEP = 3;

  private final Deque<AbstractNativeReference> owned = new ArrayDeque<>();
  private final DBOptions database;
  private final Map<Family, ColumnFamilyOptions> families = new EnumMap<>(Family.class);
  private final Map<Family, Options> tables = new EnumMap<>(Family.class);
  private final MergeRoom room;

  NativeOptions(Path files, StateOptions state) throws IOException {
    DiskSpace disk = DiskSpace.of(files);
    long cacheBytes = state.memoryBytes() - state.memoryBytes() / SHARE_OF_UNCOUNTED;
    long bufferBytes =
        Math.min(
            disk.stateBufferBytes(state.writeBufferBytes()), state.memoryBytes() / SHARE_OF_BUFFER);
    // It counts write buffers, indexes, filters and blocks.
    Cache cache = own(new LRUCache(cacheBytes, CACHE_SHARD_BITS, false, CACHE_SHARE_OF_INDEXES));
    SstFileManager limits = own(newLimits());
    database =
        own(withoutSetters())
            .setAtomicFlush(true)
            // RocksDB flushes when the families together have 7/8 of this: so two rounds fit.
            .setWriteBufferManager(own(new WriteBufferManager(bufferBytes * 3 / 2, cache)))
            .setSstFileManager(limits)
            .setLogger(own(new ErrorLog()))
            .setAvoidFlushDuringShutdown(true)
            .setMaxBgErrorResumeCount(0) // the node opens the database again
            .setAllowFAllocate(false)
            .setAdviseRandomOnOpen(false) // the kernel then reads ahead of a query
            .setAvoidUnnecessaryBlockingIO(true) // a reader does not delete the tables that it held
            .setBytesPerSync(1 << 20) // the journal's fsyncs must not wait for a whole table
            .setCompactionReadaheadSize(256 << 10)
            .setMaxBackgroundJobs(backgroundJobs(Runtime.getRuntime().availableProcessors()))
            .setEnableWriteThreadAdaptiveYield(false)
            .setMaxFileOpeningThreads(1)
            .setStatsDumpPeriodSec(0)
            .setStatsPersistPeriodSec(0);
    long tableBytes = Math.max(disk.stateBufferBytes(MIN_TABLE_BYTES), bufferBytes);
    families.put(Family.ROWS, rows(cache, tableBytes));
    families.put(Family.EVENTS, events(cache, disk, tableBytes));
    families.forEach((family, options) -> {
      setCommon(
          options,
          disk,
          bufferBytes,
          family == Family.ROWS ? TABLES_PER_STEP : EVENT_TABLES_PER_STEP);
      tables.put(family, own(new Options(database, options)));
    });
    room = new MergeRoom(files, limits);
  }

  /**
   * Takes the place of the file LOG, which would keep keys, and would need space on a full disk.
   */
  private static final class ErrorLog extends org.rocksdb.Logger {
    private ErrorLog() {
      super(InfoLogLevel.ERROR_LEVEL);
    }

    @Override
    protected void log(InfoLogLevel level, String message) {
      if (!message.contains("Compaction too large")) { // health tells of that, see MergeRoom
        LOG.warn("RocksDB reports: {}", message);
      }
    }
  }

  private static SstFileManager newLimits() throws IOException {
    try {
      return new SstFileManager(Env.getDefault());
    } catch (RocksDBException e) {
      throw new IOException("RocksDB cannot keep count of its tables: " + e.getMessage(), e);
    }
  }

  /**
   * Each table gets a checksum over all its bytes, for {@link Tables}. Each change of tables writes
   * a whole new manifest: so no manifest has an unfinished end, and none keeps old keys for long.
   */
  private static DBOptions withoutSetters() throws IOException {
    Properties named = new Properties();
    named.setProperty("file_checksum_gen_factory", "FileChecksumGenCrc32cFactory");
    named.setProperty("max_manifest_file_size", "1");
    named.setProperty("max_manifest_space_amp_pct", "0");
    return parsed(DBOptions.getDBOptionsFromProps(named));
  }

  private static <T> T parsed(@Nullable T options) throws IOException {
    if (options == null) {
      throw new IOException(
          "org.rocksdb:rocksdbjni "
              + RocksDB.rocksdbVersion()
              + " lacks options that Troupe needs; use the version on which troupe-sharding"
              + " depends");
    }
    return options;
  }

  private ColumnFamilyOptions rows(Cache cache, long tableBytes) {
    return own(new ColumnFamilyOptions())
        .setMaxBytesForLevelMultiplier(LEVEL_FACTOR)
        .setTargetFileSizeBase(tableBytes)
        .setMaxBytesForLevelBase(NEW_TABLES_PER_MERGE * tableBytes)
        .setTableFormatConfig(
            cachedIn(cache)
                .setBlockSize(BLOCK_BYTES)
                .setPartitionFilters(true)
                .setFilterPolicy(own(new BloomFilter(FILTER_BITS_PER_KEY))));
  }

  /**
   * New tables are merged into the middle level, where each shard has its own. These overlap no
   * table of the last level, and so move there without being written again, the largest first.
   */
  private ColumnFamilyOptions events(Cache cache, DiskSpace disk, long rowTableBytes)
      throws IOException {
    // Otherwise the end of a snapshot has each moved table rewritten, to drop its numbers of
    // writes.
    Properties named = new Properties();
    named.setProperty("bottommost_file_compaction_delay", String.valueOf(1 << 30));
    long tableBytes = Math.min(disk.stateBufferBytes(EVENT_TABLE_BYTES), rowTableBytes);
    return own(parsed(ColumnFamilyOptions.getColumnFamilyOptionsFromProps(named)))
        .setNumLevels(3)
        .setLevelCompactionDynamicLevelBytes(false)
        .setCompactionPriority(CompactionPriority.ByCompensatedSize)
        .setSstPartitionerFactory(own(new SstPartitionerFixedPrefixFactory(PARTITION_BYTES)))
        .setTargetFileSizeBase(tableBytes)
        .setMaxBytesForLevelBase(EVENT_TABLES_IN_MIDDLE * tableBytes)
        .setTableFormatConfig(cachedIn(cache).setBlockSize(EVENT_BLOCK_BYTES));
  }

  /** Indexes are read in parts. */
  private static BlockBasedTableConfig cachedIn(Cache cache) {
    return tablesOfFixedFormat()
        .setBlockCache(cache)
        .setCacheIndexAndFilterBlocks(true)
        .setCacheIndexAndFilterBlocksWithHighPriority(true)
        .setPinTopLevelIndexAndFilter(false)
        .setIndexType(IndexType.kTwoLevelIndexSearch);
  }

  /**
   * RocksDB 11.3 and later mark an index of evenly spread keys, whatever the format's version. To
   * RocksDB 10, which an application may bring, such a table is corrupt. So that mark is turned
   * off.
   */
  private static BlockBasedTableConfig tablesOfFixedFormat() {
    BlockBasedTableConfig tables = new BlockBasedTableConfig().setFormatVersion(TABLE_FORMAT);
    try {
      return tables.setUniformCvThreshold(-1);
    } catch (NoSuchMethodError earlierRocksdb) {
      return tables;
    }
  }

  /** Nothing is compressed: events come packed, and a search of the files can prove an erasure. */
  private static void setCommon(
      ColumnFamilyOptions family, DiskSpace disk, long bufferBytes, int tablesPerStep) {
    family
        .setCompressionType(CompressionType.NO_COMPRESSION)
        .setWriteBufferSize(bufferBytes)
        .setMaxWriteBufferNumber(2)
        .setLevel0FileNumCompactionTrigger(NEW_TABLES_PER_MERGE)
        .setLevel0SlowdownWritesTrigger(2 * NEW_TABLES_PER_MERGE)
        .setLevel0StopWritesTrigger(4 * NEW_TABLES_PER_MERGE);
    long roomBytes =
        disk.totalBytes() == 0 ? Long.MAX_VALUE : disk.reserveBytes() - disk.floorBytes();
    family.setMaxCompactionBytes(
        Math.min(tablesPerStep * family.targetFileSizeBase(), roomBytes / SHARE_OF_STEP));
  }

  /**
   * Returns a job for every other core, and two more, as flushes mostly wait for the disk. RocksDB
   * gives a quarter of the jobs to flushes, and uses several for merges only while it is behind.
   */
  static int backgroundJobs(int cores) {
    return Math.min(MAX_JOBS, cores / 2 + 2);
  }

  MergeRoom room() {
    return room;
  }

  DBOptions ofDatabase() {
    return database;
  }

  ColumnFamilyOptions of(Family family) {
    return Objects.requireNonNull(families.get(family));
  }

  /** Returns the options for writing a table of a family. */
  Options ofTables(Family family) {
    return Objects.requireNonNull(tables.get(family));
  }

  private <T extends AbstractNativeReference> T own(T object) {
    owned.push(object);
    return object;
  }

  @Override
  public void close() {
    owned.forEach(AbstractNativeReference::close);
  }
}

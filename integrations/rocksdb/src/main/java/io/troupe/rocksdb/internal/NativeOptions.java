package io.troupe.rocksdb.internal;

import io.troupe.persistence.DiskSpace;
import io.troupe.persistence.database.StateOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Properties;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.Env;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksObject;
import org.rocksdb.SstFileManager;
import org.rocksdb.WriteBufferManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * RocksDB's options for one opening, and the native objects behind them. Close it after the
 * database.
 */
final class NativeOptions implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NativeOptions.class);

  /**
   * Takes the place of the file LOG, which would keep keys, and would need space on a full disk.
   */
  private static final org.rocksdb.Logger ERRORS =
      new org.rocksdb.Logger(InfoLogLevel.ERROR_LEVEL) {
        @Override
        protected void log(InfoLogLevel level, String message) {
          if (!message.contains("Compaction too large")) { // health tells of that, see MergeRoom
            LOG.warn("RocksDB reports: {}", message);
          }
        }
      };

  /** A write buffer takes at most the memory divided by this. */
  private static final int SHARE_OF_BUFFER = 4;

  /** The memory divided by this is left to compactions and open tables, which no cache counts. */
  private static final int SHARE_OF_UNCOUNTED = 8;

  private static final int MAX_JOBS = 16;
  private static final int CACHE_SHARD_BITS = 3;
  private static final double CACHE_SHARE_OF_INDEXES = 0.5;
  private static final int FILTER_BITS_PER_KEY = 10;
  private static final int BLOCK_BYTES = 8 << 10;
  private static final int MIN_TABLE_BYTES = 2 << 20;

  /** Fixed, so that a newer RocksDB writes tables that this one reads. */
  private static final int TABLE_FORMAT = 6;

  /**
   * New events land between all old keys, so few large merges rewrite less than many small ones.
   */
  private static final int NEW_TABLES_PER_MERGE = 12;

  /**
   * Each level is so many times the one above. A merge rewrites up to so many old bytes for a new
   * one.
   */
  private static final int LEVEL_FACTOR = 4;

  /** RocksDB's default for a step of a compaction. */
  private static final int TABLES_PER_STEP = 25;

  /**
   * A step takes at most the room between the reserve and the floor, divided by this, and one more
   * table with all that the table overlaps. A step must fit below the reserve, or deletions would
   * give no room back to a full store.
   */
  private static final int SHARE_OF_STEP = 3;

  private final Deque<RocksObject> owned = new ArrayDeque<>();
  private final Options options;
  private final MergeRoom room;

  NativeOptions(Path files, StateOptions state) throws IOException {
    options = own(new Options(own(withoutSetters()), own(new ColumnFamilyOptions())));
    options
        .setLogger(ERRORS)
        .setAvoidFlushDuringShutdown(true)
        .setMaxBgErrorResumeCount(0) // the node opens the database again
        .setAllowFAllocate(false)
        .setAvoidUnnecessaryBlockingIO(true) // a reader does not delete the tables that it held
        .setBytesPerSync(1 << 20) // the journal's fsyncs must not wait for a whole table
        .setEnableWriteThreadAdaptiveYield(false)
        .setMaxFileOpeningThreads(1)
        .setStatsDumpPeriodSec(0)
        .setStatsPersistPeriodSec(0);
    setMemory(state);
    setCompactions(DiskSpace.of(files));
    SstFileManager limits = own(newLimits());
    options.setSstFileManager(limits);
    room = new MergeRoom(files, limits);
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
    DBOptions parsed = DBOptions.getDBOptionsFromProps(named);
    if (parsed == null) {
      throw new IOException(
          "org.rocksdb:rocksdbjni "
              + RocksDB.rocksdbVersion()
              + " lacks options that Troupe needs; use the version on which troupe-rocksdb"
              + " depends");
    }
    return parsed;
  }

  /**
   * One cache counts write buffers, indexes, filters and blocks. Indexes and filters are read in
   * parts.
   */
  private void setMemory(StateOptions state) {
    long bytes = state.memoryBytes() - state.memoryBytes() / SHARE_OF_UNCOUNTED;
    Cache cache = own(new LRUCache(bytes, CACHE_SHARD_BITS, false, CACHE_SHARE_OF_INDEXES));
    options
        .setWriteBufferManager(own(new WriteBufferManager(bytes, cache)))
        .setWriteBufferSize(
            Math.min(state.writeBufferBytes(), state.memoryBytes() / SHARE_OF_BUFFER))
        .setMaxWriteBufferNumber(2)
        .setCompactionReadaheadSize(256 << 10)
        .setTableFormatConfig(
            tablesOfFixedFormat()
                .setBlockSize(BLOCK_BYTES)
                .setBlockCache(cache)
                .setCacheIndexAndFilterBlocks(true)
                .setCacheIndexAndFilterBlocksWithHighPriority(true)
                .setPinTopLevelIndexAndFilter(false)
                .setIndexType(IndexType.kTwoLevelIndexSearch)
                .setPartitionFilters(true)
                .setFilterPolicy(own(new BloomFilter(FILTER_BITS_PER_KEY))));
  }

  /**
   * RocksDB 11.3 and later mark an index of evenly spread keys, whatever the format's version. To
   * RocksDB 10, which earlier releases bring, such a table is corrupt. So that mark is turned off.
   */
  private static BlockBasedTableConfig tablesOfFixedFormat() {
    BlockBasedTableConfig tables = new BlockBasedTableConfig().setFormatVersion(TABLE_FORMAT);
    try {
      return tables.setUniformCvThreshold(-1);
    } catch (NoSuchMethodError earlierRocksdb) { // an application may bring its own
      return tables;
    }
  }

  private void setCompactions(DiskSpace disk) {
    long tableBytes = Math.max(disk.stateBufferBytes(MIN_TABLE_BYTES), options.writeBufferSize());
    options
        .setCompressionType(CompressionType.NO_COMPRESSION)
        .setMaxBackgroundJobs(backgroundJobs(Runtime.getRuntime().availableProcessors()))
        .setLevel0FileNumCompactionTrigger(NEW_TABLES_PER_MERGE)
        .setLevel0SlowdownWritesTrigger(2 * NEW_TABLES_PER_MERGE)
        .setLevel0StopWritesTrigger(4 * NEW_TABLES_PER_MERGE)
        .setMaxBytesForLevelMultiplier(LEVEL_FACTOR)
        .setTargetFileSizeBase(tableBytes)
        .setMaxBytesForLevelBase(NEW_TABLES_PER_MERGE * tableBytes);
    if (disk.totalBytes() > 0) {
      long roomBytes = disk.reserveBytes() - disk.floorBytes();
      options.setMaxCompactionBytes(
          Math.min(TABLES_PER_STEP * tableBytes, roomBytes / SHARE_OF_STEP));
    }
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

  Options get() {
    return options;
  }

  private <T extends RocksObject> T own(T object) {
    owned.push(object);
    return object;
  }

  @Override
  public void close() {
    owned.forEach(RocksObject::close);
  }
}

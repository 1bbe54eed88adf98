package io.troupe.persistence.database;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.troupe.persistence.Varints;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads from a LevelDB manifest which files must exist: the tables, with their sizes and first
 * keys, and the oldest live log.
 */
public final class Manifest {
  private static final Pattern NAME = Pattern.compile("MANIFEST-[0-9]+");
  private static final byte COMPACTION_POINTER = 5;
  private static final int LEVELS = 7;

  private final Map<Long, Table> tables = new HashMap<>();
  private final long[] bytesByLevel = new long[LEVELS];
  private final Path file;
  private final int mostEdits;
  private final LongPredicate notesMergeOf;
  private final Map<Long, Table> merged = new HashMap<>();
  private LogFile.Scan scan;
  private int newTables;
  private long compactedBytes;
  private int edits;
  private long end;
  private long logNumber;
  private long previousLogNumber;
  private long lastWrite;

  /** Null until it is asked for. */
  private @Nullable TablesByKey byKey;

  private Manifest(Path file, int mostEdits, LongPredicate notesMergeOf) throws IOException {
    this.notesMergeOf = notesMergeOf;
    this.file = file;
    this.mostEdits = mostEdits;
    readNewEntries();
  }

  /** Reads the entries behind those that were read. */
  void readNewEntries() throws IOException {
    try {
      scan = LogFile.scan(file, LogFile.UNNUMBERED, end, this::edit);
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      throw JournalDamage.of(file, "has an unreadable entry (" + e + ")");
    }
    if (scan.damagedAt() >= 0) {
      throw JournalDamage.of(file, "is damaged at byte " + scan.damagedAt());
    }
  }

  public static Manifest read(Path file) throws IOException {
    return read(file, Integer.MAX_VALUE);
  }

  /** Reads only the first entries of a manifest, and so how it was earlier. */
  static Manifest read(Path file, int edits) throws IOException {
    return read(file, edits, _ -> false);
  }

  /**
   * @param notesMergeOf says by their numbers which tables {@link #takeMerged} is to return
   */
  static Manifest read(Path file, int edits, LongPredicate notesMergeOf) throws IOException {
    return new Manifest(file, edits, notesMergeOf);
  }

  /** Returns the tables that the entries after the last call have removed, by their numbers. */
  Map<Long, Table> takeMerged() {
    Map<Long, Table> taken = Map.copyOf(merged);
    merged.clear();
    return taken;
  }

  /** Returns how many entries were read. */
  int edits() {
    return edits;
  }

  /** Returns the place where the last of them ends. */
  long end() {
    return end;
  }

  /** Returns the manifest that is in use. */
  public static Path fileOf(Path database) throws IOException {
    Path current = database.resolve("CURRENT");
    if (!Files.exists(current)) {
      throw JournalDamage.of(current, "is missing");
    }
    String name = new String(Files.readAllBytes(current), US_ASCII).strip();
    if (!NAME.matcher(name).matches()) {
      throw JournalDamage.of(current, "is damaged: it names no manifest");
    }
    Path manifest = database.resolve(name);
    if (!Files.isRegularFile(manifest)) {
      throw JournalDamage.of(manifest, "is missing, though " + current + " names it");
    }
    return manifest;
  }

  /**
   * Appends an entry to the manifest of a closed database, by which the next compaction of each
   * level begins at the empty key. Otherwise it begins at a key of an earlier one, which every
   * later manifest repeats.
   */
  static void resetCompactionPointers(Path file) throws IOException {
    long end = read(file).end();
    ByteBuffer edit = ByteBuffer.allocate(LEVELS * (3 + Long.BYTES));
    for (byte level = 0; level < LEVELS; level++) {
      edit.put(COMPACTION_POINTER).put(level).put((byte) Long.BYTES).putLong(0);
    }
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      LogWriter writer = new LogWriter(channel, LogFile.UNNUMBERED, end);
      writer.begin(edit.capacity());
      writer.write(edit.array());
      channel.truncate(writer.end());
    }
  }

  /** Returns a number of a write that no entry of a table exceeds. */
  long lastWrite() {
    return lastWrite;
  }

  Path file() {
    return file;
  }

  LevelSizes levels() {
    return new LevelSizes(newTables, LongStream.of(bytesByLevel).boxed().toList(), compactedBytes);
  }

  LogFile.Scan scan() {
    return scan;
  }

  /**
   * A table that must exist.
   *
   * @param firstKey as it stands in the table, with the number that LevelDB gave to its write. So
   *     no two tables begin with the same
   * @param lastKey likewise
   */
  public record Table(int level, long bytes, ByteBuffer firstKey, ByteBuffer lastKey) {

    boolean overlaps(KeyRanges.Range range) {
      return Arrays.compareUnsigned(asWritten(firstKey), range.to) <= 0
          && Arrays.compareUnsigned(range.from, asWritten(lastKey)) <= 0;
    }

    /** Returns a key without the eight bytes that LevelDB appends to it. */
    public static byte[] asWritten(ByteBuffer stored) {
      byte[] key = new byte[stored.remaining() - Long.BYTES];
      stored.get(0, key);
      return key;
    }
  }

  /** Returns the tables by their numbers. */
  public Map<Long, Table> tables() {
    return Map.copyOf(tables);
  }

  /** Returns the tables by their keys. Only the first call takes long. */
  TablesByKey byKey() {
    if (byKey == null) {
      TablesByKey all = TablesByKey.NONE;
      for (Map.Entry<Long, Table> table : tables.entrySet()) {
        all = all.with(TablesByKey.Table.of(table.getKey(), table.getValue()));
      }
      byKey = all;
    }
    return byKey;
  }

  boolean hasTable(long number) {
    return tables.containsKey(number);
  }

  /** Returns the number of the oldest live log. */
  long logNumber() {
    return logNumber;
  }

  boolean isLive(long number) {
    return number >= logNumber || number == previousLogNumber;
  }

  /** Returns the live logs of a database by their numbers, oldest first. */
  Map<Long, Path> liveLogs(Path database) throws IOException {
    Map<Long, Path> logs = logsIn(database);
    logs.keySet().removeIf(number -> !isLive(number));
    return logs;
  }

  /** Returns all logs of a database by their numbers, live or not, oldest first. */
  public static SortedMap<Long, Path> logsIn(Path database) throws IOException {
    return numbered(database, "[0-9]*.log");
  }

  /** Returns the file of a table. The Java engine may have given it another ending. */
  public static Path tableFile(Path database, long number) {
    Path usual = database.resolve(FoundDatabase.name(number, ".sst"));
    if (usual.toFile().exists()) {
      return usual;
    }
    Path other = database.resolve(FoundDatabase.name(number, ".ldb"));
    return other.toFile().exists() ? other : usual;
  }

  /** Returns all tables of a database by their numbers, live or not. */
  public static Map<Long, Path> tablesIn(Path database) throws IOException {
    return numbered(database, "[0-9]*.{sst,ldb}");
  }

  private static SortedMap<Long, Path> numbered(Path database, String pattern) throws IOException {
    SortedMap<Long, Path> byNumber = new TreeMap<>();
    try (var files = Files.newDirectoryStream(database, pattern)) {
      for (Path file : files) {
        byNumber.put(numberOf(file), file);
      }
    }
    return byNumber;
  }

  /** Returns the number that a log or a table has in its name. */
  public static long numberOf(Path file) {
    String name = file.getFileName().toString();
    return Long.parseLong(name.substring(0, name.indexOf('.')));
  }

  private void edit(byte[] record, long begin, long recordEnd) {
    if (edits == mostEdits) {
      return;
    }
    edits++;
    end = recordEnd;
    ByteBuffer in = ByteBuffer.wrap(record);
    while (in.hasRemaining()) {
      int tag = (int) Varints.get(in);
      switch (tag) {
        case 1 -> skipBytes(in); // comparator
        case 2 -> logNumber = Varints.get(in);
        case 3 -> Varints.get(in); // next file
        case 4 -> lastWrite = Varints.get(in);
        case COMPACTION_POINTER -> {
          Varints.get(in);
          skipBytes(in);
        }
        case 6 -> { // deleted table
          Varints.get(in);
          remove(Varints.get(in));
        }
        case 7 -> { // new table
          int level = (int) Varints.get(in);
          long number = Varints.get(in);
          long bytes = Varints.get(in);
          ByteBuffer firstKey = ByteBuffer.wrap(Varints.getSized(in));
          add(number, new Table(level, bytes, firstKey, ByteBuffer.wrap(Varints.getSized(in))));
        }
        case 9 -> previousLogNumber = Varints.get(in);
        default -> throw new IllegalArgumentException("unknown tag " + tag);
      }
    }
  }

  private void add(long number, Table table) {
    if (table.level() < 0 || table.level() >= LEVELS) {
      throw new IllegalArgumentException("unknown level " + table.level());
    }
    remove(number);
    merged.remove(number); // it has only moved to another level
    tables.put(number, table);
    count(table, 1);
    byKey = byKey == null ? null : byKey.with(TablesByKey.Table.of(number, table));
    compactedBytes += table.level() > 0 ? table.bytes() : 0;
  }

  private void remove(long number) {
    Table table = tables.remove(number);
    if (table != null) {
      if (notesMergeOf.test(number)) {
        merged.put(number, table);
      }
      count(table, -1);
      byKey = byKey == null ? null : byKey.without(TablesByKey.Table.of(number, table));
    }
  }

  private void count(Table table, int change) {
    bytesByLevel[table.level()] += change * table.bytes();
    newTables += table.level() == 0 ? change : 0;
  }

  private static void skipBytes(ByteBuffer in) {
    int length = (int) Varints.get(in);
    in.position(in.position() + length);
  }
}

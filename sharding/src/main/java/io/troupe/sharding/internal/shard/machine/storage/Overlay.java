package io.troupe.sharding.internal.shard.machine.storage;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateDatabase.Changes;
import io.troupe.sharding.internal.base.ProtobufCodec;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;
import troupe.shaded.protobuf.InvalidProtocolBufferException;
import troupe.shaded.protobuf.MessageLite;
import troupe.shaded.protobuf.Parser;
import troupe.shaded.protobuf.UnsafeByteOperations;

/**
 * The database with changes that were made to it and are not written yet. So the changes of many
 * commands become one write, and each command sees those before it. Not thread-safe.
 */
public final class Overlay {
  /** About how many bytes of memory a change takes beyond its key and value. */
  private static final int CHANGE_BYTES = 100;

  /** To pass so many deletions costs about as much as a small write. */
  private static final int MANY_DELETIONS = 100;

  /**
   * A key with its value. One that changes often is put again after each change, which costs
   * little: its value is encoded only when it is read or written.
   */
  public abstract static class Entry {
    private final byte[] key;
    private boolean isUnwritten;

    /** Whether the database is known to lack the key. */
    private boolean isNew;

    private int countedBytes;

    protected Entry(byte[] key) {
      this.key = key;
    }

    public final byte[] key() {
      return key;
    }

    /** Returns the value, in an array that never changes; null if the key is deleted. */
    protected abstract byte @Nullable [] value();

    /** Returns about how many bytes the value has. */
    protected abstract int valueBytes();
  }

  private static final class FixedEntry extends Entry {
    private final byte @Nullable [] value;

    private FixedEntry(byte[] key, byte @Nullable [] value) {
      super(key);
      this.value = value;
    }

    @Override
    protected byte @Nullable [] value() {
      return value;
    }

    @Override
    protected int valueBytes() {
      return value == null ? 0 : value.length;
    }
  }

  private final StateDatabase database;
  private final IntUnaryOperator limits;
  private final NavigableMap<byte[], Entry> changed = new TreeMap<>(Arrays::compareUnsigned);
  private final List<SparseRanges> skipped = new ArrayList<>(1);
  private long bytes;
  private long freedBytes;
  private long passedDeletions;

  public Overlay(StateDatabase database) {
    this(database, usual -> usual);
  }

  public Overlay(StateDatabase database, IntUnaryOperator limits) {
    this.database = database;
    this.limits = limits;
  }

  /** Returns how many entries a page or a step reads, which only a simulation lowers. */
  public int limit(int usual) {
    return limits.applyAsInt(usual);
  }

  public Optional<ByteBuffer> get(byte[] key) {
    Entry entry = changed.get(key);
    return entry == null ? database.get(key) : valueOf(entry);
  }

  private static Optional<ByteBuffer> valueOf(Entry entry) {
    return Optional.ofNullable(entry.value()).map(ByteBuffer::wrap);
  }

  /** Returns the message under a key, or empty if there is none. */
  public <M extends MessageLite> Optional<M> get(byte[] key, Parser<M> parser) {
    return get(key).map(bytes -> parse(bytes, parser));
  }

  public void put(byte[] key, byte[] value) {
    put(new FixedEntry(key, value));
  }

  public void put(byte[] key, MessageLite value) {
    put(key, value.toByteArray());
  }

  public void putLongs(byte[] key, long... numbers) {
    ByteBuffer value = ByteBuffer.allocate(numbers.length * Long.BYTES);
    for (long number : numbers) {
      value.putLong(number);
    }
    put(key, value.array());
  }

  /** Takes note that an entry is new or has changed. It replaces any other of its key. */
  public void put(Entry entry) {
    if (!entry.isUnwritten) {
      Entry before = changed.put(entry.key, entry);
      if (before == null) {
        bytes += CHANGE_BYTES + entry.key.length;
      } else {
        bytes -= before.countedBytes;
        before.isUnwritten = false;
      }
      entry.isNew = before != null && before.isNew;
      entry.isUnwritten = true;
      entry.countedBytes = 0;
    }
    int valueBytes = entry.valueBytes();
    bytes += valueBytes - entry.countedBytes;
    entry.countedBytes = valueBytes;
  }

  public void delete(byte[] key) {
    put(new FixedEntry(key, null));
  }

  /** Puts a key that does not exist, so that {@link #remove} may spare the database both. */
  public void add(byte[] key, byte[] value) {
    int changesBefore = changed.size();
    Entry entry = new FixedEntry(key, value);
    put(entry);
    entry.isNew |= changed.size() > changesBefore;
  }

  /**
   * Deletes a key that exists. If it was {@linkplain #add added} after the last write, the database
   * gets neither the key nor its deletion, which later scans would have to pass over.
   *
   * @param valueBytes count as {@link #freed} otherwise
   */
  public void remove(byte[] key, int valueBytes) {
    Entry entry = changed.get(key);
    if (entry != null && entry.isNew) {
      changed.remove(key);
      entry.isUnwritten = false;
      bytes -= CHANGE_BYTES + key.length + entry.countedBytes;
    } else {
      delete(key);
      freed(key.length + valueBytes);
    }
  }

  /** Counts the bytes of a value that is deleted, and that the database's files still hold. */
  public void freed(int valueBytes) {
    freedBytes += valueBytes;
  }

  /** Returns the sum of what was {@link #freed}. */
  public long freedBytes() {
    return freedBytes;
  }

  /** Returns whether there are changes to keys that begin with a prefix. */
  public boolean hasChanges(byte[] prefix) {
    byte[] first = changed.ceilingKey(prefix);
    return first != null && ShardKeys.hasPrefix(first, prefix);
  }

  /**
   * Returns whether scans have passed many deletions, which they can skip once these are written.
   */
  public boolean slowsScans() {
    return passedDeletions >= MANY_DELETIONS;
  }

  /** Returns about how many bytes of memory the changes take. */
  public long bytes() {
    return bytes;
  }

  /** Returns all entries whose keys begin with a prefix; there must be few. */
  public NavigableMap<byte[], ByteBuffer> startingWith(byte[] prefix) {
    NavigableMap<byte[], ByteBuffer> found = new TreeMap<>(Arrays::compareUnsigned);
    scan(
        prefix,
        prefix,
        (key, value) -> {
          found.put(key, value);
          return true;
        });
    return found;
  }

  /** Returns the first key from a key on, among those with a prefix. */
  public Optional<byte[]> firstKey(byte[] from, byte[] prefix) {
    List<byte[]> first = new ArrayList<>(1);
    scan(
        from,
        prefix,
        (key, value) -> {
          first.add(key);
          return false;
        });
    return first.stream().findAny();
  }

  /**
   * Passes on the entries with a prefix from a key on, until the visitor has enough. The visitor
   * must change nothing.
   */
  public void scan(byte[] from, byte[] prefix, StateDatabase.Visitor visitor) {
    merge(database::scan, (key, value) -> false, from, prefix, visitor);
  }

  /** A way to {@link #scan}. */
  @FunctionalInterface
  public interface Scanner {
    void scan(byte[] from, byte[] prefix, StateDatabase.Visitor visitor);
  }

  /**
   * Returns a scanner that may leave out records which only stand for a deletion. Replicas differ
   * in which of them they leave out, so no command may depend on their number.
   */
  public Scanner skipping(BiPredicate<byte[], ByteBuffer> isDeleted) {
    SparseRanges ranges = new SparseRanges(database, () -> 0, isDeleted);
    skipped.add(ranges);
    return (from, prefix, visitor) -> merge(ranges::scan, isDeleted, from, prefix, visitor);
  }

  private void merge(
      Scanner written,
      BiPredicate<byte[], ByteBuffer> isDeleted,
      byte[] from,
      byte[] prefix,
      StateDatabase.Visitor visitor) {
    Merge merge = new Merge(changed.tailMap(from).values().iterator(), isDeleted, prefix, visitor);
    written.scan(from, prefix, merge);
    while (merge.goesOn && merge.next != null) {
      merge.visitChange(merge.next);
    }
  }

  /** Takes the entries of the database, and puts the changes in their places. */
  private final class Merge implements StateDatabase.Visitor {
    private final Iterator<Entry> changes;
    private final BiPredicate<byte[], ByteBuffer> isDeleted;
    private final byte[] prefix;
    private final StateDatabase.Visitor visitor;
    private @Nullable Entry next;
    private boolean goesOn = true;

    private Merge(
        Iterator<Entry> changes,
        BiPredicate<byte[], ByteBuffer> isDeleted,
        byte[] prefix,
        StateDatabase.Visitor visitor) {
      this.changes = changes;
      this.isDeleted = isDeleted;
      this.prefix = prefix;
      this.visitor = visitor;
      advance();
    }

    @Override
    public boolean visit(byte[] key, ByteBuffer value) {
      boolean isChanged = false;
      while (goesOn && next != null && Arrays.compareUnsigned(next.key, key) <= 0) {
        isChanged = Arrays.equals(next.key, key);
        visitChange(next);
      }
      if (goesOn && !isChanged) {
        goesOn = visitor.visit(key, value);
      }
      return goesOn;
    }

    private void visitChange(Entry change) {
      byte[] value = change.value();
      if (value == null || isDeleted.test(change.key, ByteBuffer.wrap(value))) {
        passedDeletions++;
      }
      goesOn = value == null || visitor.visit(change.key, ByteBuffer.wrap(value));
      advance();
    }

    private void advance() {
      Entry entry = changes.hasNext() ? changes.next() : null;
      next = entry != null && ShardKeys.hasPrefix(entry.key, prefix) ? entry : null;
    }
  }

  /** Returns all entries as they are now, without writing any. Close it. */
  public StateDatabase.Frozen freeze() {
    byte[][] keys = new byte[changed.size()][];
    byte[] @Nullable [] values = new byte[keys.length][];
    int at = 0;
    for (Entry entry : changed.values()) {
      keys[at] = entry.key;
      values[at++] = entry.value();
    }
    return new FrozenOverlay(database.freeze(), keys, values);
  }

  /** Writes all changes at once. */
  public void write() {
    Changes changes = new Changes();
    for (Entry entry : changed.values()) {
      byte[] value = entry.value();
      if (value == null) {
        changes.delete(entry.key);
      } else {
        changes.put(entry.key, value);
      }
    }
    database.write(changes);
    skipped.forEach(ranges -> ranges.written(changes));
    dropChanges();
  }

  /** Drops all changes, and all that is known of the database: others may then change it. */
  public void forget() {
    skipped.forEach(SparseRanges::forget);
    dropChanges();
  }

  private void dropChanges() {
    for (Entry entry : changed.values()) {
      entry.isUnwritten = false;
    }
    changed.clear();
    passedDeletions = 0;
    bytes = 0;
  }

  /** Reads a message that this package wrote. */
  public static <M extends MessageLite> M parse(ByteBuffer bytes, Parser<M> parser) {
    try {
      return parser.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw unreadable(e);
    }
  }

  /** Does the same without copying the payloads out of the array, which must not change. */
  public static <M extends MessageLite> M parseSharing(byte[] bytes, Parser<M> parser) {
    try {
      return ProtobufCodec.parseSharing(UnsafeByteOperations.unsafeWrap(bytes), parser);
    } catch (InvalidProtocolBufferException e) {
      throw unreadable(e);
    }
  }

  private static JournalException unreadable(InvalidProtocolBufferException cause) {
    return new JournalException.Damaged("a record of the state database is not readable", cause);
  }
}

package io.troupe.sharding.internal.shard.machine.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.StateDatabase;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * The keys of one shard in the node's database. All begin with the shard's number, then a letter
 * tells the kind. Numbers are big-endian, so that the order of keys is that of numbers.
 */
public record ShardKeys(int shard) {
  static final int PREFIX_BYTES = Integer.BYTES + 1;

  /** Returns what all keys of the shard begin with, except those of its blocks. */
  public byte[] all() {
    return ByteBuffer.allocate(Integer.BYTES).putInt(shard).array();
  }

  /**
   * Returns what the keys of the shard's blocks of events begin with: its number, and a high bit.
   */
  public byte[] allBlocks() {
    return ByteBuffer.allocate(Integer.BYTES).putInt(shard | Integer.MIN_VALUE).array();
  }

  /** Returns {@link #all} and {@link #allBlocks}, which together cover the shard. */
  public List<byte[]> prefixes() {
    return List.of(all(), allBlocks());
  }

  /** Returns about how many bytes of a database's files belong to the shard. */
  public long sizeIn(StateDatabase database) {
    return prefixes().stream()
        .mapToLong(it -> database.approximateBytes(it, afterAllWith(it)))
        .sum();
  }

  /** The key of the last index that was applied. */
  public byte[] applied() {
    return of('a', 0).array();
  }

  /**
   * The last number given to a persistence id (8), and the ticks of the last offset that was passed
   * (8). Two further numbers of earlier releases are ignored.
   */
  public byte[] counters() {
    return of('c', 0).array();
  }

  /**
   * The {@code Reservation}: the term of the last Preface (8), and the last reserved offset (8).
   */
  public byte[] reservation() {
    return of('L', 0).array();
  }

  /** A LoadStatus; there is none unless a restore has begun. */
  public byte[] loadStatus() {
    return ofText('l', "s");
  }

  /** A ReplicaStatus; there is none unless this replica is being loaded beside the log. */
  public byte[] replicaStatus() {
    return ofText('l', "r");
  }

  /**
   * Returns the prefixes of which a shard that was never used has no key: of streams, states,
   * snapshots, remembered entities, cuts, erased ids, owners of types and counts of rows.
   */
  public Stream<byte[]> kindsOfData() {
    return Stream.of('s', 'd', 'p', 'r', 'b', 'z', 'T', 'C').map(kind -> of(kind, 0).array());
  }

  /** The newest Seal; there is none unless a rollback has begun. */
  public byte[] seal() {
    return ofText('l', "x");
  }

  /** The number of {@code Counters#shift}. */
  public byte[] clockShift() {
    return ofText('l', "c");
  }

  /**
   * The numbers of {@code FreedSpace}: the bytes freed since the last compaction (8), the bytes
   * that this compaction was to free (8), and the size of the shard before it (8).
   */
  public byte[] freed() {
    return of('f', 0).array();
  }

  /** A DigestRecord. */
  byte[] digest() {
    return of('g', 0).array();
  }

  /** Returns the prefix of the keys of {@link #session}. */
  public byte[] sessions() {
    return of('h', 0).array();
  }

  /** A SessionRecord. */
  public byte[] session(long run) {
    return numbered(sessions(), run);
  }

  /** The latest ClaimType for an entity type. */
  public byte[] typeOwner(String type) {
    return ofText('T', type);
  }

  /** A StreamRecord. */
  public byte[] stream(String persistenceId) {
    return ofText('s', persistenceId);
  }

  /** The persistence id that a stream's number stands for. */
  public byte[] name(long stream) {
    return of('n', Long.BYTES).putLong(stream).array();
  }

  /**
   * Names an event in the {@link Digest}. Release fa471d0fd and those before it have stored its
   * EventRecord under this key.
   */
  public byte[] event(long stream, long sequenceNr) {
    return of('e', 2 * Long.BYTES).putLong(stream).putLong(sequenceNr).array();
  }

  /** Returns the prefix of all keys with a letter. */
  public byte[] allOf(char kind) {
    return of(kind, 0).array();
  }

  /** Returns the letter of a key. */
  public static char kindOf(byte[] key) {
    return (char) Byte.toUnsignedInt(key[Integer.BYTES]);
  }

  /** Returns a prefix with a number after it. */
  public static byte[] numbered(byte[] prefix, long number) {
    return ByteBuffer.allocate(prefix.length + Long.BYTES).put(prefix).putLong(number).array();
  }

  /** Up to where a stream's deleted events are marked as dead; there is none if all of them are. */
  public byte[] purged(long stream) {
    return of('x', Long.BYTES).putLong(stream).array();
  }

  /** Returns the prefix of the keys of {@link #purged}. */
  public byte[] allPurged() {
    return of('x', 0).array();
  }

  /** A KeptDeletion. */
  public byte[] keptDeletion(long offset, long to) {
    return of('Y', 2 * Long.BYTES).putLong(offset).putLong(to).array();
  }

  /** Returns the prefix of the keys of {@link #keptDeletion}. */
  public byte[] allKeptDeletions() {
    return of('Y', 0).array();
  }

  /** Returns the prefix of the keys of {@link #name}. */
  public byte[] allNames() {
    return of('n', 0).array();
  }

  /** Returns the prefix of the keys of {@link #snapshot}, for one persistence id. */
  public byte[] snapshots(String persistenceId) {
    return sized('p', persistenceId, 0).array();
  }

  /**
   * Tells that there is a snapshot, so that many can be looked through: the generation in which it
   * was saved, or no bytes.
   */
  public byte[] snapshot(String persistenceId, long sequenceNr, long timestamp) {
    return sized('p', persistenceId, 2 * Long.BYTES).putLong(sequenceNr).putLong(timestamp).array();
  }

  /** Returns the prefix of all keys of {@link #snapshot}. */
  public byte[] allSnapshots() {
    return of('p', 0).array();
  }

  /** Returns the {@link #snapshots} prefix of a {@link #snapshot} key. */
  public static byte[] snapshotsOf(byte[] snapshotKey) {
    return Arrays.copyOf(snapshotKey, snapshotKey.length - 2 * Long.BYTES);
  }

  /** A Snapshot, whose {@link #snapshot} key is given. */
  public static byte[] content(byte[] snapshotKey) {
    byte[] key = snapshotKey.clone();
    key[Integer.BYTES] = 'q';
    return key;
  }

  /** A MendRecord. */
  public byte[] mend(String persistenceId) {
    return ofText('U', persistenceId);
  }

  /** A StateRecord. */
  public byte[] state(String persistenceId) {
    return ofText('d', persistenceId);
  }

  /**
   * Returns the persistence id that a {@link #state}, {@link #stream} or {@link KeysOfView#leftOut}
   * key stands for.
   */
  public static String idInState(byte[] key) {
    return new String(key, PREFIX_BYTES, key.length - PREFIX_BYTES, UTF_8);
  }

  /** Returns the prefix of the keys of the {@code StateIndex} for a tag. */
  public byte[] statesTagged(String tag) {
    return sized('j', tag, 0).array();
  }

  /** Returns the prefix of the keys of the {@code StateIndex} for an entity type. */
  public byte[] statesOfType(String entityType) {
    return sized('k', entityType, 0).array();
  }

  /**
   * The state at which {@code States#indexOlder} goes on, as a byte 1 and a persistence id; no
   * bytes when it is done.
   */
  public byte[] statesToIndex() {
    return of('i', 0).array();
  }

  /** Tells that an entity is remembered: no bytes. */
  public byte[] remembered(String type, String entityId) {
    byte[] id = entityId.getBytes(UTF_8);
    return sized('r', type, id.length).put(id).array();
  }

  /** The latest term whose leader has changed or recalled the remembered entities of a type. */
  public byte[] rememberedInTerm(String type) {
    return ofText('m', type);
  }

  /** Returns the id of the entity that a {@link #remembered} key of {@code type} stands for. */
  public String entityIn(byte[] key, String type) {
    int from = remembered(type, "").length;
    return new String(key, from, key.length - from, UTF_8);
  }

  /** Returns the prefix of the keys of {@link #stream}. */
  public byte[] allStreams() {
    return of('s', 0).array();
  }

  /** Returns the prefix of the keys of {@link #content}. */
  public byte[] allContents() {
    return of('q', 0).array();
  }

  /** Returns the prefix of the keys of {@link #remembered}. */
  public byte[] allRemembered() {
    return of('r', 0).array();
  }

  /** Returns the persistence id of a snapshot's key, or the type of a remembered entity's. */
  public static String sizedTextIn(byte[] key) {
    int length = ByteBuffer.wrap(key).getInt(PREFIX_BYTES);
    return new String(key, PREFIX_BYTES + Integer.BYTES, length, UTF_8);
  }

  /** The CutStep that holds the shard's writes; there is none if they are not held. */
  public byte[] hold() {
    return of('b', 1).put((byte) 0).array();
  }

  /** The current generation of the {@code ChangeIndex}; there is none before the first. */
  public byte[] generation() {
    return of('b', 1).put((byte) 1).array();
  }

  /** Returns the prefix of the keys of {@link #base}. */
  public byte[] allBases() {
    return of('b', 1).put((byte) 2).array();
  }

  /** The cut of a backup that began a generation, and the offset that the shard had passed then. */
  public byte[] base(long generation) {
    return of('b', 1 + Long.BYTES).put((byte) 2).putLong(generation).array();
  }

  /** The RoundBases; there are none before the cutover of a migration. */
  public byte[] roundBases() {
    return of('b', 1).put((byte) 3).array();
  }

  /** A ChangeRecord without its subject, by the hash of an id. */
  public byte[] lastChange(byte[] hash) {
    return of('w', 1 + hash.length).put((byte) 0).put(hash).array();
  }

  /** Returns the prefix of the keys of {@link #change}. */
  public byte[] allChanges() {
    return of('w', 1).put((byte) 1).array();
  }

  /** The whole ChangeRecord, by its generation. */
  public byte[] change(long generation, byte[] hash) {
    return of('w', 1 + Long.BYTES + hash.length)
        .put((byte) 1)
        .putLong(generation)
        .put(hash)
        .array();
  }

  /** Returns the hash in a {@link #change} key. */
  public static byte[] hashIn(byte[] key) {
    return Arrays.copyOfRange(key, PREFIX_BYTES + 1 + Long.BYTES, key.length);
  }

  /** Returns the prefix of the keys of {@link #erasedStream}. */
  public byte[] erasedStreams() {
    return of('y', 0).array();
  }

  /** Tells that a stream is erased, until its events are gone from this replica. */
  public byte[] erasedStream(long stream) {
    return numbered(erasedStreams(), stream);
  }

  /** Returns the prefix of the keys of {@link #erasedId}. */
  public byte[] erasedIds() {
    return of('z', 0).array();
  }

  /** The number that the stream of an erased persistence id had, under the id's hash. */
  public byte[] erasedId(String persistenceId) {
    byte[] hash = IdHashes.of(persistenceId).toByteArray();
    return of('z', hash.length).put(hash).array();
  }

  /** Returns the hash in an {@link #erasedId} key. */
  public static byte[] hashInErasedId(byte[] key) {
    return Arrays.copyOfRange(key, PREFIX_BYTES, key.length);
  }

  /** The Uploads that are not complete. */
  public byte[] uploads() {
    return of('u', 0).array();
  }

  /** Returns the prefix of the keys of an upload's pieces. */
  public byte[] parts(byte[] upload) {
    return of('v', upload.length).put(upload).array();
  }

  /** A piece of an upload. */
  public byte[] part(byte[] upload, int number) {
    return of('v', upload.length + Integer.BYTES).put(upload).putInt(number).array();
  }

  public static boolean hasPrefix(byte[] key, byte[] prefix) {
    return key.length >= prefix.length
        && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
  }

  /** Returns the first key after a key. */
  public static byte[] after(byte[] key) {
    return Arrays.copyOf(key, key.length + 1);
  }

  /** Returns the first key after all that begin with a prefix. */
  public static byte[] afterAllWith(byte[] prefix) {
    int length = prefix.length;
    while (prefix[length - 1] == (byte) 0xFF) {
      length--;
    }
    byte[] next = Arrays.copyOf(prefix, length);
    next[length - 1]++;
    return next;
  }

  /** Returns the last number in a key. */
  public static long lastLong(byte[] key) {
    return ByteBuffer.wrap(key).getLong(key.length - Long.BYTES);
  }

  /** Returns the number before the last one. */
  public static long lastLongButOne(byte[] key) {
    return ByteBuffer.wrap(key).getLong(key.length - 2 * Long.BYTES);
  }

  ByteBuffer of(char kind, int moreBytes) {
    return ByteBuffer.allocate(PREFIX_BYTES + moreBytes).putInt(shard).put((byte) kind);
  }

  private byte[] ofText(char kind, String text) {
    byte[] bytes = text.getBytes(UTF_8);
    return of(kind, bytes.length).put(bytes).array();
  }

  /** The length stands before the text, so that no text is the beginning of another's key. */
  ByteBuffer sized(char kind, String text, int moreBytes) {
    byte[] bytes = text.getBytes(UTF_8);
    return of(kind, Integer.BYTES + bytes.length + moreBytes).putInt(bytes.length).put(bytes);
  }

  /**
   * Returns the failure for a key that must exist.
   *
   * @param what names no id: health shows the message to callers without credentials
   */
  public JournalException.Damaged missing(String what) {
    return new JournalException.Damaged(
        what + " of shard " + shard() + " is missing in this node's state database");
  }
}

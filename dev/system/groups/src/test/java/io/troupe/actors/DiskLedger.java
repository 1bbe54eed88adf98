package io.troupe.actors;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateDatabase.Changes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A list of strings on disk, each under its number. A command is appended and answered with its
 * number; the query is a number, answered by the string, or "size".
 */
final class DiskLedger implements DiskStateMachine<String, String, String> {
  /** After a command that begins with this, the ledger asks for a {@link #PAUSE}. */
  static final String SLOW = "slow";

  static final Duration PAUSE = Duration.ofMillis(200);

  private static final byte[] APPLIED = {'a'};
  private static final byte[] SIZE = {'s'};

  private record Marked(long mark, long index) {}

  private final StateDatabase database;
  private final AtomicInteger calls;
  private final ArrayDeque<Marked> marks = new ArrayDeque<>();
  private Changes changes = new Changes();
  private long applied;
  private long durable;
  private long size;
  private Duration pause = Duration.ZERO;

  /**
   * @param calls counts those of {@link #apply}
   */
  DiskLedger(StateDatabase database, AtomicInteger calls) {
    this.database = database;
    this.calls = calls;
    this.applied = number(APPLIED);
    this.durable = applied;
    this.size = number(SIZE);
  }

  static ReplicatedGroup<String, String, String> group(
      StateDatabase database, AtomicInteger calls) {
    return ReplicatedGroup.onDisk(
        "ledger", () -> new DiskLedger(database, calls), Codec.utf8(), Codec.utf8(), Codec.utf8());
  }

  private long number(byte[] key) {
    return database.get(key).map(ByteBuffer::getLong).orElse(0L);
  }

  private static byte[] bytes(long number) {
    return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
  }

  private static byte[] key(long number) {
    return ByteBuffer.allocate(1 + Long.BYTES).put((byte) 'n').putLong(number).array();
  }

  @Override
  public String apply(String command, long index) {
    calls.incrementAndGet();
    pause = command.startsWith(SLOW) ? PAUSE : Duration.ZERO;
    changes.put(key(++size), command.getBytes(UTF_8));
    return String.valueOf(size);
  }

  @Override
  public String query(String query) {
    return query.equals("size")
        ? String.valueOf(size)
        : database
            .get(key(Long.parseLong(query)))
            .map(text -> UTF_8.decode(text).toString())
            .orElse("none");
  }

  @Override
  public long appliedIndex() {
    return applied;
  }

  @Override
  public void commit(long index) {
    database.write(changes.put(APPLIED, bytes(index)).put(SIZE, bytes(size)));
    changes = new Changes();
    applied = index;
    try {
      marks.add(new Marked(database.mark(), index));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Duration writePause() {
    return pause;
  }

  @Override
  public long durableIndex() {
    try {
      while (!marks.isEmpty() && database.isDurable(marks.element().mark)) {
        durable = marks.remove().index;
      }
      return durable;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public FrozenState freeze() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream data = new DataOutputStream(bytes);
    try {
      data.writeLong(applied);
      data.writeLong(size);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    database.scan(
        key(0),
        (key, value) -> {
          if (key[0] == 'n') {
            write(data, UTF_8.decode(value).toString());
          }
          return key[0] == 'n';
        });
    return () -> new ByteArrayInputStream(bytes.toByteArray());
  }

  private static void write(DataOutputStream data, String text) {
    try {
      data.writeUTF(text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void destroy() {
    Changes all = new Changes().delete(APPLIED).delete(SIZE);
    for (long number = 1; number <= size; number++) {
      all.delete(key(number));
    }
    database.write(all);
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    DataInputStream data = new DataInputStream(snapshot);
    long index = data.readLong();
    size = data.readLong();
    Changes all = new Changes();
    for (long number = 1; number <= size; number++) {
      all.put(key(number), data.readUTF().getBytes(UTF_8));
    }
    database.write(all.put(APPLIED, bytes(index)).put(SIZE, bytes(size)));
    applied = index;
  }
}

package io.troupe.sharding.internal.shard.machine;

import io.troupe.actors.FrozenState;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateOptions;
import io.troupe.persistence.state.StateDirectory;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.EventBlock;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadByOffset;
import io.troupe.sharding.internal.proto.store.ReadEvents;
import io.troupe.sharding.internal.proto.store.ReadNewest;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.machine.backup.FrozenCuts;
import io.troupe.sharding.internal.shard.machine.blocks.EventReader;
import io.troupe.sharding.internal.shard.machine.blocks.PackedEvent;
import io.troupe.sharding.internal.shard.machine.blocks.Packing;
import io.troupe.sharding.internal.shard.machine.records.LargeItems;
import io.troupe.sharding.internal.shard.machine.storage.BlockKeys;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import io.troupe.sharding.internal.shard.machine.storage.ShardStorage;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import troupe.shaded.protobuf.ByteString;

/** One replica of a shard, with the log from which it is made again. */
public final class OneShard implements AutoCloseable {
  public static final int SHARDS = 31;
  private static final int WRITE_BUFFER_BYTES = 64 << 10;
  private static final int MOST_UNWRITTEN_BYTES = 1_000;

  /** As with the default cache in a heap of 512 MiB. */
  private static final long HEAP_FOR_CACHE = 32;

  private final Path directory;
  private final int number;
  private final int cacheBytes;
  private final List<Command> log = new ArrayList<>();
  private final ReplicaLink link =
      new ReplicaLink(new LargeItems(64 << 20), new OffsetClock(() -> 0), () -> 0);
  private final LongAdder bytesMoved = new LongAdder();
  private final LongAdder compactions = new LongAdder();
  private final LongAdder reads = new LongAdder();
  private StateDatabase database;
  private Durability durability;
  private ShardMachine machine;

  public OneShard(Path directory, int number) throws IOException {
    this(directory, number, 1 << 20);
  }

  public OneShard(Path directory, int number, int cacheBytes) throws IOException {
    this.cacheBytes = cacheBytes;
    this.directory = directory;
    this.number = number;
    this.database = StateDirectory.open(directory, StateOptions.ofBuffer(WRITE_BUFFER_BYTES));
    this.durability = Durability.atOpening(database, number);
    this.machine = newMachine();
  }

  private ShardMachine newMachine() {
    return new ShardMachine(
        storageOn(metered()),
        number,
        SHARDS,
        durability,
        new ShardMemory(MOST_UNWRITTEN_BYTES, cacheBytes, HEAP_FOR_CACHE * cacheBytes),
        link);
  }

  private StateDatabase storageOn(StateDatabase stored) {
    return new ShardStorage(stored, number, () -> 0);
  }

  /** Starts the machine anew, as a replica does whose journal has failed. */
  public void restartMachine() {
    machine = newMachine();
    applyRest();
  }

  /** Returns the database, which only a new machine may use after a change. */
  StateDatabase database() {
    return database;
  }

  public ShardMachine machine() {
    return machine;
  }

  /** Returns the database, with a count of the bytes that go in and come out. */
  private StateDatabase metered() {
    InvocationHandler meter =
        (proxy, method, arguments) -> {
          if (arguments != null && arguments[0] instanceof StateDatabase.Changes changes) {
            bytesMoved.add(changes.bytes());
          } else if (method.getName().equals("compact")) {
            compactions.add(
                Arrays.equals((byte[]) arguments[0], new ShardKeys(number).all()) ? 1 : 0);
            return null; // as if the node were stopped before it begins
          } else if (method.getName().equals("scan") || method.getName().equals("getAll")) {
            StateDatabase.Visitor visitor = (StateDatabase.Visitor) arguments[arguments.length - 1];
            arguments[arguments.length - 1] =
                (StateDatabase.Visitor)
                    (key, value) -> {
                      bytesMoved.add(key.length + value.remaining());
                      return visitor.visit(key, value);
                    };
          }
          if (method.getName().equals("get") || method.getName().equals("scan")) {
            reads.increment();
          } else if (method.getName().equals("getAll")) {
            reads.add(((List<?>) arguments[0]).size());
          }
          Object result;
          try {
            result = method.invoke(database, arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
          if (result instanceof Optional<?> value) {
            value.ifPresent(bytes -> bytesMoved.add(((ByteBuffer) bytes).remaining()));
          }
          return result;
        };
    return (StateDatabase)
        Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {StateDatabase.class}, meter);
  }

  /** Returns how many bytes the machine reads from its database and writes to it for some work. */
  long costOf(Runnable work) {
    long before = bytesMoved.sum();
    work.run();
    return bytesMoved.sum() - before;
  }

  /** Returns how often the machine has read from its database. */
  public long reads() {
    return reads.sum();
  }

  /** Removes a key from the database, and so from what the machine finds. */
  public void lose(byte[] key) {
    machine.durableIndex(); // writes what waits in memory
    database.write(new StateDatabase.Changes().delete(key));
    restartMachine(); // without what it has cached
  }

  /** Returns how often the database was asked to give space back, which it never does here. */
  public long compactions() {
    return compactions.sum();
  }

  public ReplicaLink link() {
    return link;
  }

  public FrozenCuts cuts() {
    return link.cuts();
  }

  public ReplicaLink.Status status() {
    return link.status();
  }

  /** Has all deleted events removed from the disk; returns in how many steps. */
  public int freeSpace() {
    int steps = 0;
    for (; status().hasSpaceToFree(); steps++) {
      machine.freeSpace();
    }
    return steps;
  }

  /** Frees so much that the shard also sweeps its blocks. */
  public void freeAllSpace() {
    apply(Commands.saveSnapshot("large", 1, 1, "x".repeat(2 << 20)));
    apply(Commands.deleteSnapshots("large", 1));
    freeSpace();
  }

  /** Returns how many events the blocks have, dead or not. */
  public long storedEvents() {
    machine.durableIndex(); // writes what waits in memory
    return eventsIn(database, number);
  }

  public static long eventsIn(StateDatabase database, int shard) {
    try (StateDatabase.Frozen frozen = database.freeze()) {
      return EventReader.of(new BlockKeys(new ShardKeys(shard)), frozen)
          .blocksFrom(0, Integer.MAX_VALUE)
          .stream()
          .mapToInt(it -> Packing.unpack(it).size())
          .sum();
    }
  }

  /** Has a command committed. */
  public Reply apply(Command command) {
    return applyAll(List.of(command)).get(0);
  }

  /** Has commands committed and written together. */
  public List<Reply> applyAll(List<Command> commands) {
    List<Reply> replies = new ArrayList<>();
    for (Command command : commands) {
      log.add(command);
      replies.add(machine.apply(command, log.size()));
    }
    machine.commit(log.size());
    return replies;
  }

  /** Starts anew, with what LevelDB had in files, and applies the rest of the log again. */
  public void restart() throws IOException {
    reopen();
    applyRest();
  }

  private void applyRest() {
    for (int index = (int) machine.appliedIndex() + 1; index <= log.size(); index++) {
      machine.apply(log.get(index - 1), index);
    }
    if (machine.appliedIndex() < log.size()) {
      machine.commit(log.size());
    }
  }

  /** Starts anew with what LevelDB had in files. */
  void reopen() throws IOException {
    database.close();
    database = StateDirectory.open(directory, StateOptions.ofBuffer(WRITE_BUFFER_BYTES));
    durability = Durability.atOpening(database, number);
    machine = newMachine();
  }

  /** Begins to delete the shard, and starts a new machine without a log on what is left. */
  public void deleteHalf() {
    machine.durableIndex(); // writes what waits in memory
    database.write(new StateDatabase.Changes().delete(new ShardKeys(number).applied()));
    log.clear();
    machine = newMachine();
  }

  public Page read(Query.Builder query) {
    return machine.query(query.build()).getPage();
  }

  /** Returns the numbers of the events of an id that can be read. */
  public List<Long> events(String id) {
    ReadEvents all = ReadEvents.newBuilder().setPersistenceId(id).setTo(Long.MAX_VALUE).build();
    return read(Query.newBuilder().setEvents(all)).getItemsList().stream()
        .map(Item::getNumber)
        .toList();
  }

  /** Returns who wrote each event of an id. */
  public List<String> writers(String id) {
    ReadEvents all = ReadEvents.newBuilder().setPersistenceId(id).setTo(Long.MAX_VALUE).build();
    return read(Query.newBuilder().setEvents(all)).getItemsList().stream()
        .map(item -> Overlay.parse(item.getBytes().asReadOnlyByteBuffer(), EventRecord.parser()))
        .map(EventRecord::getWriter)
        .toList();
  }

  /** Answers the persistent actor that made a claim, or anybody for 0. */
  public Reply newest(String id, long claim) {
    ReadNewest which = ReadNewest.newBuilder().setPersistenceId(id).setClaim(claim).build();
    return machine.query(Query.newBuilder().setNewest(which).build());
  }

  /** Returns the offsets of the events with a tag behind an offset, page by page. */
  public List<Long> offsets(String tag, long after) {
    List<Long> offsets = new ArrayList<>();
    ReadByOffset.Builder query =
        ReadByOffset.newBuilder().setTag(tag).setAfter(after).setTo(Long.MAX_VALUE);
    while (true) {
      Page page = read(Query.newBuilder().setByOffset(query));
      page.getItemsList().forEach(item -> offsets.add(item.getOffset()));
      if (page.getIsEnd()) {
        return offsets;
      }
      query.setAfter(page.getCompleteTo());
    }
  }

  /** Returns how many bytes the shard has in the database. */
  int bytes() {
    return content().entrySet().stream()
        .mapToInt(entry -> entry.getKey().remaining() + entry.getValue().remaining())
        .sum();
  }

  /**
   * Returns all that the database has of the shard, but its counts of applied entries and freed
   * bytes; without the shard's number, so that shards can be compared. Blocks are unpacked, and
   * their keys begin with the byte 0.
   */
  public Map<ByteBuffer, ByteBuffer> content() {
    machine.durableIndex(); // writes what waits in memory
    ShardKeys keys = new ShardKeys(number);
    Map<ByteBuffer, ByteBuffer> content = new TreeMap<>();
    for (byte[] prefix : keys.prefixes()) {
      storageOn(database)
          .scan(
              prefix,
              prefix,
              (key, value) -> {
                boolean isBlock =
                    Arrays.equals(prefix, keys.allBlocks())
                        || Arrays.equals(key, new BlockKeys(keys).openBlock());
                if (!Arrays.equals(key, keys.applied()) && !Arrays.equals(key, keys.freed())) {
                  content.put(
                      ByteBuffer.wrap(key, Integer.BYTES, key.length - Integer.BYTES).slice(),
                      isBlock
                          ? unpacked(value)
                          : ByteBuffer.wrap(ByteString.copyFrom(value).toByteArray()));
                }
                return true;
              });
    }
    return content;
  }

  private static ByteBuffer unpacked(ByteBuffer stored) {
    EventBlock block = Overlay.parse(stored, EventBlock.parser());
    ByteString all = block.toBuilder().clearPacked().build().toByteString();
    for (PackedEvent event : Packing.unpack(block)) {
      all =
          all.concat(ByteString.copyFromUtf8(event.persistenceId()))
              .concat(event.record().toByteString());
    }
    return ByteBuffer.wrap(all.toByteArray());
  }

  /** Returns a snapshot of the shard, for this release or for release fa471d0fd. */
  public byte[] snapshot(boolean withBlocks) throws IOException {
    link.sendBlocksIf(() -> withBlocks);
    try (FrozenState state = machine.freeze();
        InputStream in = state.newStream()) {
      return in.readAllBytes();
    } finally {
      link.sendBlocksIf(() -> true);
    }
  }

  /**
   * Returns the {@link #content} as release fa471d0fd gets it, which is the same on all replicas.
   */
  public Map<ByteBuffer, ByteBuffer> contentOfLevel7() throws IOException {
    ByteBuffer in = ByteBuffer.wrap(snapshot(false));
    Map<ByteBuffer, ByteBuffer> content = new TreeMap<>();
    while (in.getInt(in.position()) >= 0) {
      ByteBuffer key = field(in);
      ByteBuffer value = field(in);
      if (key.get(0) != 'a' && key.get(0) != 'f') {
        content.put(key, value);
      }
    }
    return content;
  }

  private static ByteBuffer field(ByteBuffer in) {
    byte[] bytes = new byte[in.getInt()];
    in.get(bytes);
    return ByteBuffer.wrap(bytes);
  }

  @Override
  public void close() {
    database.close();
  }
}

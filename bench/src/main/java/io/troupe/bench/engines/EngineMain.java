package io.troupe.bench.engines;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.ResourceUse;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateOptions;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.machine.Durability;
import io.troupe.sharding.internal.shard.machine.OffsetClock;
import io.troupe.sharding.internal.shard.machine.ReplicaLink;
import io.troupe.sharding.internal.shard.machine.ShardMachine;
import io.troupe.sharding.internal.shard.machine.ShardMemory;
import io.troupe.sharding.internal.shard.machine.records.LargeItems;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import troupe.shaded.protobuf.ByteString;

/**
 * The state machines of one node's shards on one engine, with default settings. A request is the
 * number of gigabytes of events to add.
 */
final class EngineMain implements ForkedJvm.Program {
  private static final int SHARDS = 31;
  private static final int ENTITIES = 20_000;
  private static final int SHARE_OF_UNWRITTEN = 8;
  private static final int TAGS = 10;
  private static final int EVENT_BYTES = 2_000;
  private static final String WRITER = UUID.randomUUID().toString();

  /** The compactions have ended when the process takes less than this share of a core. */
  private static final double IDLE_SHARE = 0.03;

  private static final int MAX_COMPACTING_SECONDS = 600;

  private final StateDatabase database;
  private final List<ShardMachine> machines = new ArrayList<>();
  private final long[] sequenceNrs = new long[ENTITIES];
  private final SplittableRandom random = new SplittableRandom(1);
  private final byte[] payload = new byte[EVENT_BYTES];

  private EngineMain(String engine, Path directory) throws IOException {
    Config state = ConfigFactory.load().getConfig("troupe.sharding.state");
    int bufferBytes = state.getBytes("write-buffer-size").intValue();
    this.database =
        StateDatabase.open(
            directory,
            new StateOptions(engine, true, bufferBytes, state.getBytes("rocksdb-memory")));
    ShardMemory memory =
        new ShardMemory(bufferBytes / SHARE_OF_UNWRITTEN, state.getBytes("cache-size").intValue());
    for (int shard = 0; shard < SHARDS; shard++) {
      ReplicaLink link =
          new ReplicaLink(new LargeItems(0), new OffsetClock(() -> 0), System::nanoTime);
      machines.add(
          new ShardMachine(
              database, shard, SHARDS, Durability.atOpening(database, shard), memory, link));
    }
  }

  /** Argument: the engine. */
  public static void main(String[] arguments) {
    System.exit(ForkedJvm.serve(directory -> new EngineMain(arguments[0], directory)) ? 0 : 1);
  }

  @Override
  public MeasuredRun answer(String request) {
    long events = (long) Math.ceil(Double.parseDouble(request) * 1e9 / EVENT_BYTES);
    ResourceUse before = ResourceUse.now();
    for (long event = 0; event < events; event++) {
      store(random.nextInt(ENTITIES));
    }
    awaitCompactions();
    ResourceUse used = ResourceUse.now().minus(before);
    return new MeasuredRun(
        Map.of(
            Figure.RATE, events * 1e9 / used.wallNanos(),
            Figure.CPU_MICROS, used.cpuNanos() / 1e3 / events,
            Figure.COMPILING_PERCENT, used.compilerMillis() * 1e8 / used.wallNanos()),
        "");
  }

  private void store(int entity) {
    random.nextBytes(payload);
    long millis = System.currentTimeMillis();
    long after = sequenceNrs[entity]++;
    Event.Builder event =
        Event.newBuilder()
            .setSequenceNr(after + 1)
            .setTimestamp(millis)
            .addTags("accounts-" + entity % TAGS)
            .setEvent(Serialized.newBuilder().setPayload(ByteString.copyFrom(payload)));
    Append.Builder append =
        Append.newBuilder()
            .setPersistenceId("Account|" + entity)
            .setWriter(WRITER)
            .setAfter(after)
            .setClock(TimeUnit.MILLISECONDS.toMicros(millis))
            .addEvents(event);
    ShardMachine machine = machines.get(entity % SHARDS);
    long index = machine.appliedIndex() + 1;
    Reply reply = machine.apply(Command.newBuilder().setAppend(append).build(), index);
    if (!reply.hasDone()) {
      throw new IllegalStateException("an event was not stored: " + reply);
    }
    machine.commit(index);
  }

  private static void awaitCompactions() {
    for (int second = 0; second < MAX_COMPACTING_SECONDS; second++) {
      ResourceUse used = ResourceUse.during(1);
      if (used.cpuNanos() < IDLE_SHARE * used.wallNanos()) {
        return;
      }
    }
    throw new IllegalStateException("the compactions do not end");
  }

  @Override
  public void close() {
    database.close();
  }
}

package io.troupe.sharding.internal.shard.machine.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.FrozenState;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateOptions;
import io.troupe.persistence.internal.settings.Heap;
import io.troupe.persistence.state.StateDirectory;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.KeySpace;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Backup;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.backup.format.BackupWriter;
import io.troupe.sharding.internal.backup.format.Catalog;
import io.troupe.sharding.internal.backup.format.NewestChain;
import io.troupe.sharding.internal.backup.restore.BackupChoice;
import io.troupe.sharding.internal.backup.restore.ChainReader;
import io.troupe.sharding.internal.backup.restore.Destination;
import io.troupe.sharding.internal.backup.restore.LaterErasures;
import io.troupe.sharding.internal.backup.restore.Replicas;
import io.troupe.sharding.internal.backup.restore.Restore;
import io.troupe.sharding.internal.backup.saved.SavedEntities;
import io.troupe.sharding.internal.backup.saved.SavedEntity;
import io.troupe.sharding.internal.base.ScratchSpace;
import io.troupe.sharding.internal.base.sort.SampleOrder;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.job.JobKind;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.internal.proto.backup.Moment;
import io.troupe.sharding.internal.proto.cut.BaseCut;
import io.troupe.sharding.internal.proto.cut.CutCursor;
import io.troupe.sharding.internal.proto.cut.CutPage;
import io.troupe.sharding.internal.proto.cut.CutPosition;
import io.troupe.sharding.internal.proto.cut.ReadCut;
import io.troupe.sharding.internal.proto.cut.ShardSummary;
import io.troupe.sharding.internal.proto.restore.Load;
import io.troupe.sharding.internal.proto.restore.LoadStatus;
import io.troupe.sharding.internal.proto.restore.ReadLoadStatus;
import io.troupe.sharding.internal.proto.restore.ReplicaLoad;
import io.troupe.sharding.internal.proto.restore.ReplicaStatus;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Criteria;
import io.troupe.sharding.internal.proto.store.CutStep;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadByOffset;
import io.troupe.sharding.internal.proto.store.ReadEvents;
import io.troupe.sharding.internal.proto.store.ReadIds;
import io.troupe.sharding.internal.proto.store.ReadNewest;
import io.troupe.sharding.internal.proto.store.ReadRemembered;
import io.troupe.sharding.internal.proto.store.ReadSnapshot;
import io.troupe.sharding.internal.proto.store.ReadState;
import io.troupe.sharding.internal.proto.store.ReadStateIds;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.store.Slices;
import io.troupe.sharding.internal.shard.machine.Commands;
import io.troupe.sharding.internal.shard.machine.Durability;
import io.troupe.sharding.internal.shard.machine.HeldLeases;
import io.troupe.sharding.internal.shard.machine.OffsetClock;
import io.troupe.sharding.internal.shard.machine.OneShard;
import io.troupe.sharding.internal.shard.machine.ReplicaLink;
import io.troupe.sharding.internal.shard.machine.ShardMachine;
import io.troupe.sharding.internal.shard.machine.ShardMemory;
import io.troupe.sharding.internal.shard.machine.records.LargeItems;
import io.troupe.sharding.internal.shard.machine.storage.ShardStorage;
import io.troupe.sharding.spi.BackupTarget;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** All shards of a store as state machines on one database, without actors. */
final class MachineStore implements Destination, Replicas, AutoCloseable {
  static final List<String> TAGS = List.of("red", "blue");
  static final List<String> TYPES = List.of("a", "b", "");

  /** The entities of each type whose snapshots a {@link #view} has. */
  static final int ENTITIES = 8;

  private final KeySpace keys;
  private final long founded;
  private final StateDatabase database;
  private final List<ShardMachine> machines = new ArrayList<>();
  private final List<ReplicaLink> links = new ArrayList<>();
  private long index;

  private boolean usesBlocks = true;
  private int loadsUntilFailure = -1;

  MachineStore(Path directory, int shards, long founded) throws IOException {
    this.keys = KeySpace.of(shards);
    this.founded = founded;
    this.database =
        StateDirectory.open(directory.resolve("store-" + founded), StateOptions.ofBuffer(1 << 20));
    for (int shard = 0; shard < shards; shard++) {
      links.add(new ReplicaLink(new LargeItems(64 << 20), new OffsetClock(() -> 0), () -> 0));
      machines.add(newMachine(shard));
    }
  }

  /**
   * Each step of a scan seems slow, so that the machine remembers many ranges. Blocks and their
   * runs are small.
   */
  private ShardMachine newMachine(int shard) {
    AtomicLong nanos = new AtomicLong();
    return new ShardMachine(
        new ShardStorage(database, shard, () -> nanos.addAndGet(1_000_000)),
        shard,
        shards(),
        Durability.atOpening(database, shard),
        new ShardMemory(2_000, 4_000, Heap.ofJvm().bytes(), usual -> usual == 64 ? 4 : usual),
        links.get(shard));
  }

  /** Has each machine forget what it keeps in memory, as a replica does that gets a snapshot. */
  void reload() throws IOException {
    for (ShardMachine machine : machines) {
      machine.restore(new ByteArrayInputStream(stateOf(machine)));
    }
  }

  byte[] stateOf(int shard) throws IOException {
    return stateOf(machines.get(shard));
  }

  private static byte[] stateOf(ShardMachine machine) throws IOException {
    try (FrozenState state = machine.freeze();
        InputStream in = state.newStream()) {
      return in.readAllBytes();
    }
  }

  List<HeldLeases.Held> heldLeases() {
    return links.stream().flatMap(link -> link.leases().all().stream()).toList();
  }

  /** Applies a command as a numbered request. */
  Reply write(int shard, Command command) {
    return apply(shard, Commands.request(1, index + 1, index + 1, command));
  }

  Reply write(String key, Command command) {
    return write(shardOf(key), command);
  }

  Reply apply(int shard, Command command) {
    Reply reply = machines.get(shard).apply(command, ++index);
    machines.get(shard).commit(index);
    return reply;
  }

  Reply read(int shard, Query.Builder query) {
    return machines.get(shard).query(query.build());
  }

  /** Has one later step of a restore be carried out, and its answer be lost. */
  void failAfterLoads(int loads) {
    loadsUntilFailure = loads;
  }

  /** Has the next backups hold their events in blocks, or as release fa471d0fd has written them. */
  void useBlocks(boolean isWanted) {
    usesBlocks = isWanted;
  }

  /** Restores a backup into these shards, as one job. */
  AdminResult<Backup> restore(
      BackupTarget source, BackupChoice choice, long nowMillis, Consumer<Progress> progress) {
    Job job = new Job(JobKind.RESTORE, "restore", progress, Runnable::run);
    return job.call(() -> new Restore(this, source, () -> nowMillis, job).run(choice, true));
  }

  @Override
  public int shards() {
    return keys.shards();
  }

  @Override
  public int shardOf(String persistenceId) {
    return keys.shardOf(persistenceId.getBytes(UTF_8));
  }

  /** Small, so that there are many batches. */
  @Override
  public int maxCommandBytes() {
    return 4 << 10;
  }

  @Override
  public CompletionStage<LoadStatus> status(int shard) {
    Query.Builder query = Query.newBuilder().setLoadStatus(ReadLoadStatus.getDefaultInstance());
    return CompletableFuture.completedStage(read(shard, query).getLoadStatus());
  }

  /** Each step arrives twice: as the same request, or as one of another caller. */
  @Override
  public CompletionStage<LoadStatus> load(int shard, Load step) {
    if (loadsUntilFailure == 0) {
      return CompletableFuture.failedStage(new JournalException.Unavailable("the node is dead"));
    }
    Command load = Command.newBuilder().setLoad(step).build();
    Command request = Commands.request(1, index + 1, index + 1, load);
    apply(shard, request);
    Reply again = index % 3 == 0 ? write(shard, load) : apply(shard, request);
    return --loadsUntilFailure == 0
        ? load(shard, step)
        : CompletableFuture.completedStage(again.getLoadStatus());
  }

  @Override
  public Replicas replicas() {
    return this;
  }

  @Override
  public List<List<NodeId>> memberships(int shard) {
    return List.of(List.of(new NodeId("only")));
  }

  @Override
  public CompletionStage<?> awaitReplicas() {
    return CompletableFuture.completedStage(true);
  }

  /** Each step arrives twice. */
  @Override
  public CompletionStage<ReplicaStatus> load(NodeId node, int shard, ReplicaLoad step) {
    if (loadsUntilFailure == 0) {
      return CompletableFuture.failedStage(new JournalException.Unavailable("is dead"));
    }
    ReplicaStatus first;
    do {
      first = machines.get(shard).load(step).getReplicaStatus();
    } while (first.getIsPacking());
    if (first.getIsPending()) {
      database.scrub(List.of()).toCompletableFuture().join(); // flushes the write buffer
    }
    ReplicaStatus again = machines.get(shard).load(step).getReplicaStatus();
    return --loadsUntilFailure == 0
        ? load(node, shard, step)
        : CompletableFuture.completedStage(again);
  }

  List<LoadStatus.Stage> stages() {
    return IntStream.range(0, shards())
        .mapToObj(shard -> status(shard).toCompletableFuture().join().getStage())
        .toList();
  }

  /** Takes a cut, and writes it after the store's newest backup unless it is to be full. */
  Manifest backUp(BackupTarget target, boolean isFull, long millis, Random random)
      throws IOException {
    Optional<Manifest> parent =
        NewestChain.once(founded)
            .look(target, damage -> {})
            .map(NewestChain.Ends::last)
            .filter(any -> !isFull);
    BackupWriter writer =
        parent.isPresent()
            ? BackupWriter.increment(target, parent.get(), random)
            : BackupWriter.full(target, founded, random);
    CutPosition.Builder position = CutPosition.newBuilder().setCut(random.nextLong());
    Moment.Builder moment = Moment.newBuilder().setMillis(millis).setShards(shards());
    List<BackupRecord> records = new ArrayList<>();
    for (int shard = 0; shard < shards(); shard++) {
      write(shard, Commands.cutStep(CutStep.Kind.HOLD, position.getCut()));
      ReadCut.Builder read =
          ReadCut.newBuilder()
              .setCut(position.getCut())
              .setWithBlocks(usesBlocks)
              .setWithKeptEvents(usesBlocks);
      if (parent.isPresent()) {
        CutPosition base = CutPosition.parseFrom(parent.get().getMoment().getPosition());
        read.setBase(
            BaseCut.newBuilder().setCut(base.getCut()).setGeneration(base.getGenerations(shard)));
      }
      CutPage page = CutPage.newBuilder().setNext(CutCursor.getDefaultInstance()).build();
      while (page.hasNext()) {
        page = links.get(shard).cuts().read(read.setFrom(page.getNext()).build()).orElseThrow();
        records.addAll(page.getRecordsList());
      }
      ShardSummary summary = page.getSummary();
      position.addGenerations(summary.getGeneration());
      moment
          .setPassedOffset(Math.max(moment.getPassedOffset(), summary.getPassedOffset()))
          .setClockShift(summary.getClockShift());
      write(shard, Commands.cutStep(CutStep.Kind.END, position.getCut()));
    }
    if (usesBlocks) {
      writer.useBlocks();
    } else {
      Collections.shuffle(records, random); // that format promises that their order does not matter
    }
    for (BackupRecord record : records) {
      writer.add(record);
    }
    return writer.complete(moment.setPosition(position.build().toByteString()).build());
  }

  /** Returns the entities of a backup as a rehearsal reads them, each mapped to a value. */
  static <T> Map<String, T> saved(
      BackupTarget target, Manifest backup, Path scratch, Function<SavedEntity, T> value)
      throws IOException {
    Map<String, T> all = new TreeMap<>();
    try (SavedEntities saved = new SavedEntities(new ScratchSpace(scratch), new SampleOrder(0))) {
      Catalog catalog = new Catalog(target);
      ChainReader.of(catalog, backup, LaterErasures.after(backup, catalog), step -> {})
          .readInto((record, isOfFullBackup) -> saved.add(record));
      saved.drain(entity -> assertThat(all.put(entity.id(), value.apply(entity))).isNull());
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
    return all;
  }

  /** Removes all deleted events from the disk. */
  void freeSpace() {
    for (int shard = 0; shard < shards(); shard++) {
      while (links.get(shard).status().hasSpaceToFree()) {
        machines.get(shard).freeSpace();
      }
    }
  }

  /** Has each shard free so much that it also sweeps its blocks. */
  void freeAllSpace() {
    for (int shard = 0; shard < shards(); shard++) {
      write(shard, Commands.saveSnapshot("large", 1, 1, "x".repeat(2 << 20)));
      write(shard, Commands.deleteSnapshots("large", 1));
    }
    freeSpace();
  }

  /** Returns how many events the blocks have, dead or not. */
  long storedEvents() {
    machines.forEach(ShardMachine::durableIndex); // writes what waits in memory
    return IntStream.range(0, shards()).mapToLong(it -> OneShard.eventsIn(database, it)).sum();
  }

  /** Returns how many keys with a letter there are. */
  long keysOfKind(char letter) {
    machines.forEach(ShardMachine::durableIndex); // writes what waits in memory
    long[] count = {0};
    database.scan(
        new byte[1],
        (key, value) -> {
          count[0] +=
              (key[0] == 0 && key.length > Integer.BYTES && key[Integer.BYTES] == letter) ? 1 : 0;
          return true;
        });
    return count[0];
  }

  long newest(String id) {
    return read(
            shardOf(id), Query.newBuilder().setNewest(ReadNewest.newBuilder().setPersistenceId(id)))
        .getDone()
        .getNewest();
  }

  /** Returns all that queries find, by what was asked. Nothing in it depends on the shards. */
  Map<String, Object> view() {
    Map<String, Object> view = new TreeMap<>();
    for (int shard = 0; shard < shards(); shard++) {
      for (Item id : whole(shard, Query.newBuilder().setIds(ReadIds.getDefaultInstance()))) {
        view.put("highest of " + id.getPersistenceId(), newest(id.getPersistenceId()));
        view.put("events of " + id.getPersistenceId(), events(id.getPersistenceId()));
      }
      for (Item state :
          whole(shard, Query.newBuilder().setStateIds(ReadStateIds.getDefaultInstance()))) {
        String id = state.getPersistenceId();
        view.put(
            "state of " + id,
            whole(
                shardOf(id),
                Query.newBuilder().setState(ReadState.newBuilder().setPersistenceId(id))));
      }
      for (String type : TYPES) {
        for (Item entity :
            whole(
                shard,
                Query.newBuilder().setRemembered(ReadRemembered.newBuilder().setType(type)))) {
          String key = type + "|" + entity.getPersistenceId();
          view.put("remembered in its shard: " + key, shardOf(key) == shard);
        }
      }
    }
    for (String type : TYPES) {
      for (int entity = 0; entity < ENTITIES; entity++) {
        view.put("snapshots of " + idOf(type, entity), snapshots(idOf(type, entity)));
      }
    }
    view.values().removeIf(List.of()::equals);
    selections().forEach(which -> view.put("by offset: " + which, byOffset(which, 0)));
    return view;
  }

  static String idOf(String type, int entity) {
    return type.isEmpty() ? String.valueOf(entity) : type + "|" + entity;
  }

  /** Returns queries for events and for states, by each tag and by halves of the slices. */
  static List<ReadByOffset> selections() {
    List<ReadByOffset.Builder> all = new ArrayList<>();
    TAGS.forEach(tag -> all.add(ReadByOffset.newBuilder().setTag(tag)));
    for (String type : TYPES) {
      for (int min : List.of(0, 512)) {
        all.add(
            ReadByOffset.newBuilder()
                .setSlices(Slices.newBuilder().setEntityType(type).setMin(min).setMax(min + 511)));
      }
    }
    return all.stream()
        .flatMap(which ->
            Stream.of(which.setTo(Long.MAX_VALUE).build(), which.setOfStates(true).build()))
        .toList();
  }

  /** Returns what all shards have after an offset. Each must give its own in order. */
  List<Item> byOffset(ReadByOffset which, long after) {
    List<Item> all = new ArrayList<>();
    for (int shard = 0; shard < shards(); shard++) {
      List<Item> items = new ArrayList<>();
      Page page = Page.newBuilder().setCompleteTo(after).build();
      while (!page.getIsEnd()) {
        page =
            read(
                    shard,
                    Query.newBuilder()
                        .setByOffset(which.toBuilder().setAfter(page.getCompleteTo())))
                .getPage();
        items.addAll(page.getItemsList());
      }
      long passed = page.getPassed();
      assertThat(items).map(Item::getOffset).isSorted().allMatch(offset -> offset <= passed);
      all.addAll(items);
    }
    all.sort(Comparator.comparingLong(Item::getOffset));
    return all;
  }

  /** Returns the largest offset that a shard has passed. */
  long passed() {
    return IntStream.range(0, shards())
        .mapToLong(shard ->
            read(shard, Query.newBuilder().setState(ReadState.getDefaultInstance()))
                .getPage()
                .getPassed())
        .max()
        .orElseThrow();
  }

  List<Item> events(String id) {
    List<Item> events = new ArrayList<>();
    Page page = Page.getDefaultInstance();
    while (!page.getIsEnd()) {
      long from = events.isEmpty() ? 0 : events.get(events.size() - 1).getNumber() + 1;
      page =
          read(
                  shardOf(id),
                  Query.newBuilder()
                      .setEvents(
                          ReadEvents.newBuilder()
                              .setPersistenceId(id)
                              .setFrom(from)
                              .setTo(Long.MAX_VALUE)))
              .getPage();
      events.addAll(page.getItemsList());
    }
    return events;
  }

  private List<Item> snapshots(String id) {
    List<Item> snapshots = new ArrayList<>();
    for (long max = Long.MAX_VALUE; max >= 0; ) {
      ReadSnapshot.Builder which =
          ReadSnapshot.newBuilder()
              .setPersistenceId(id)
              .setCriteria(
                  Criteria.newBuilder().setMaxSequenceNr(max).setMaxTimestamp(Long.MAX_VALUE));
      List<Item> found = whole(shardOf(id), Query.newBuilder().setSnapshot(which));
      snapshots.addAll(found);
      max = found.isEmpty() ? -1 : found.get(0).getNumber() - 1;
    }
    return snapshots;
  }

  private List<Item> whole(int shard, Query.Builder query) {
    Page page = read(shard, query).getPage();
    assertThat(page.getIsEnd()).as("the answer fits into a page").isTrue();
    return page.getItemsList();
  }

  @Override
  public void close() {
    database.close();
  }
}

package io.troupe.sharding.internal.shard.machine.backup;

import static io.troupe.sharding.internal.shard.machine.Commands.claim;
import static io.troupe.sharding.internal.shard.machine.Commands.deleteEvents;
import static io.troupe.sharding.internal.shard.machine.Commands.deleteSnapshots;
import static io.troupe.sharding.internal.shard.machine.Commands.deleteState;
import static io.troupe.sharding.internal.shard.machine.Commands.indexStates;
import static io.troupe.sharding.internal.shard.machine.Commands.putState;
import static io.troupe.sharding.internal.shard.machine.Commands.remember;
import static io.troupe.sharding.internal.shard.machine.Commands.saveSnapshot;
import static io.troupe.sharding.internal.shard.machine.Commands.tagged;
import static io.troupe.sharding.internal.shard.machine.backup.MachineStore.TAGS;
import static io.troupe.sharding.internal.shard.machine.backup.MachineStore.TYPES;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.AdminResult;
import io.troupe.sharding.internal.backup.format.Manifests;
import io.troupe.sharding.internal.backup.format.Targets;
import io.troupe.sharding.internal.backup.restore.BackupChoice;
import io.troupe.sharding.internal.backup.saved.SavedEntity;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.internal.proto.restore.LoadStatus;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.ReadByOffset;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.shard.machine.Commands;
import io.troupe.sharding.internal.shard.machine.Commands.Writer;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import troupe.shaded.protobuf.ByteString;

/**
 * Random histories are backed up and restored. The model is the old store itself: at each backup,
 * all that queries find in it is noted, and what was erased since the backup before. {@code
 * -Dseed=N} repeats a run.
 */
class RoundTripTest {
  private static final long HOUR = TimeUnit.HOURS.toMillis(1);
  private static final List<Integer> SHARDS = List.of(2, 3, 7, 13);

  @TempDir private Path directory;

  /** The ids that were erased since the last backup. */
  private final Set<String> erased = new HashSet<>();

  private Random random;
  private long millis = 1_800_000_000_000L;
  private int stores;

  /** Of ten backups, so many have blocks. The others are as release fa471d0fd has written them. */
  private int withBlocks;

  private boolean keepsShards;

  @ParameterizedTest
  @CsvSource({"10, true", "10, false", "5, true", "0, false"})
  void each_backup_comes_back_with_any_number_of_shards_also_from_a_restored_store(
      int withBlocks, boolean keepsShards) throws IOException {
    this.withBlocks = withBlocks;
    this.keepsShards = keepsShards;
    run(Long.getLong("seed", 1), 2);
  }

  @RepeatedTest(10)
  @Tag("soak")
  void so_it_does_for_many_seeds_and_generations(RepetitionInfo repetition) throws IOException {
    long seed = Long.getLong("seed", 1) + repetition.getCurrentRepetition() - 1;
    withBlocks = seed % 3 == 0 ? 5 : 10;
    keepsShards = seed % 2 == 0;
    run(seed, 4);
  }

  private void run(long seed, int generations) throws IOException {
    System.out.println("seed " + seed);
    random = new Random(seed);
    BackupTarget target = Targets.open(directory.resolve("backups").toUri());
    MachineStore store = newStore();
    try {
      for (int id = 0; id < 5; id++) { // a release stored states without offsets
        store.apply(
            store.shardOf("a|" + id), putState("a|" + id, 0, random.nextLong(), "of level 1"));
      }
      for (int generation = 0; generation < generations; generation++) {
        Map<Manifest, Map<String, Object>> views = new LinkedHashMap<>();
        Map<Manifest, Set<String>> erasures = new LinkedHashMap<>();
        for (int backup = 0; backup < 4; backup++) {
          erased.clear();
          change(store, random.nextInt(150));
          store.useBlocks(random.nextInt(10) < withBlocks);
          Manifest taken = store.backUp(target, random.nextInt(8) == 0, clock(), random);
          views.put(taken, store.view());
          erasures.put(taken, Set.copyOf(erased));
        }
        millis += random.nextInt(1_000) * HOUR; // the old store runs on
        change(store, 30);
        long passed = store.passed();
        Manifest chosen = List.copyOf(views.keySet()).get(random.nextInt(views.size()));
        store.close();
        store = newStore();

        restoreWithInterruptions(store, target, chosen);

        Set<String> gone = erasedAfter(chosen, erasures);
        requireEqual(
            without(gone, store.view()), without(gone, Objects.requireNonNull(views.get(chosen))));
        requireNothingOf(gone, store.view());
        requireSameWithoutRestore(store.view(), target, chosen);
        requireOffsetsToResume(store);
        requireNewOffsetsBeyond(store, passed);
      }
      requireDeletedEventsToLeaveNoKey(store);
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError("seed " + seed, e);
    } finally {
      store.close();
    }
  }

  private static Set<String> erasedAfter(Manifest chosen, Map<Manifest, Set<String>> erasures) {
    return erasures.entrySet().stream()
        .dropWhile(backup -> !backup.getKey().equals(chosen))
        .skip(1)
        .flatMap(backup -> backup.getValue().stream())
        .collect(Collectors.toSet());
  }

  private static Map<String, Object> without(Set<String> ids, Map<String, Object> view) {
    Map<String, Object> rest = new TreeMap<>();
    view.forEach((asked, found) -> {
      if (asked.startsWith("by offset")) {
        rest.put(
            asked,
            ((List<?>) found)
                .stream().filter(it -> !ids.contains(((Item) it).getPersistenceId())).toList());
      } else if (!ids.contains(asked.replaceFirst(".* \\|?", ""))) {
        rest.put(asked, found);
      }
    });
    return rest;
  }

  /** A full backup lists no erasure of an entity that was only remembered. */
  private static void requireNothingOf(Set<String> ids, Map<String, Object> view) {
    Map<String, Object> stored = new TreeMap<>(view);
    stored.keySet().removeIf(asked -> asked.startsWith("remembered"));
    requireEqual(stored, without(ids, stored));
  }

  /** A rehearsal and a mend read the chain by themselves. */
  private void requireSameWithoutRestore(
      Map<String, Object> view, BackupTarget target, Manifest backup) throws IOException {
    Map<String, List<ByteString>> stored = new TreeMap<>();
    view.forEach((key, items) -> {
      if (key.matches("(events|snapshots|state) of .*")) {
        stored.put(key, ((List<?>) items).stream().map(it -> ((Item) it).getBytes()).toList());
      }
    });
    Map<String, List<ByteString>> saved = new TreeMap<>();
    MachineStore.saved(target, backup, directory, RoundTripTest::viewOf)
        .values()
        .forEach(saved::putAll);
    saved.values().removeIf(List::isEmpty);
    assertThat(saved).isEqualTo(stored);
  }

  private static Map<String, List<ByteString>> viewOf(SavedEntity entity) {
    List<ByteString> events = new ArrayList<>();
    List<EventRecord> page = entity.eventsAfter(0);
    while (!page.isEmpty()) {
      page.forEach(event -> events.add(event.toByteString()));
      page = entity.eventsAfter(page.get(page.size() - 1).getEvent().getSequenceNr());
    }
    List<ByteString> snapshots = new ArrayList<>();
    Optional<Snapshot> next = entity.snapshot(SnapshotSelectionCriteria.latest());
    while (next.isPresent()) {
      snapshots.add(next.get().toByteString());
      next =
          entity.snapshot(
              SnapshotSelectionCriteria.create(next.get().getSequenceNr() - 1, Long.MAX_VALUE));
    }
    return Map.of(
        "events of " + entity.id(), events,
        "snapshots of " + entity.id(), snapshots,
        "state of " + entity.id(),
            entity.state().getRevision() > 0 ? List.of(entity.state().toByteString()) : List.of());
  }

  private MachineStore newStore() throws IOException {
    return new MachineStore(
        directory, keepsShards ? 3 : SHARDS.get(random.nextInt(SHARDS.size())), ++stores);
  }

  /** Any node's clock may be an hour off. */
  private long clock() {
    millis += random.nextInt(20);
    return millis + (random.nextInt(50) == 0 ? (random.nextBoolean() ? HOUR : -HOUR) : 0);
  }

  private void change(MachineStore store, int commands) {
    for (int i = 0; i < commands; i++) {
      String type = TYPES.get(random.nextInt(TYPES.size()));
      int number = random.nextInt(MachineStore.ENTITIES);
      String entity = String.valueOf(number);
      String id = MachineStore.idOf(type, number);
      long newest = store.newest(id);
      switch (random.nextInt(15)) {
        case 0 -> store.write(id, deleteEvents(id, newest - random.nextInt(10)));
        case 1, 2 ->
            store.write(
                id,
                saveSnapshot(
                    id, Math.max(0, newest - random.nextInt(3)), random.nextInt(9), "s" + i));
        case 3 -> store.write(id, deleteSnapshots(id, Math.max(0, newest - random.nextInt(10))));
        case 4, 5 ->
            store.write(
                id,
                at(clock(), tagged(putState(id, 0, random.nextLong(), "d" + i), TAGS.get(i % 2))));
        case 6 -> store.write(id, at(clock(), deleteState(id, 0, random.nextLong())));
        case 7 -> store.write(type + "|" + entity, remember(type, random.nextInt(3) == 0, entity));
        case 8 ->
            store.write(
                id, random.nextInt(4) == 0 ? indexStates() : claim(id, random.nextLong(), 1));
        case 9 -> {
          if (random.nextInt(3) == 0) {
            erased.add(id);
            store.write(id, Commands.erase(id));
            store.write(type + "|" + entity, Commands.eraseEntity(type, entity));
          }
        }
        default ->
            append(
                store,
                id,
                random.nextInt(10) == 0 ? 3 : 0,
                1 + random.nextInt(random.nextInt(30) == 0 ? 400 : 4),
                clock());
      }
      if (random.nextInt(100) == 0) {
        store.freeSpace();
      }
    }
  }

  private void append(MachineStore store, String id, int rejected, int events, long clock) {
    long newest = store.newest(id);
    String[] tags = TAGS.stream().filter(tag -> random.nextBoolean()).toArray(String[]::new);
    Command append =
        new Writer("writer " + stores, 1)
            .appendAfter(newest, id, newest + rejected + 1, newest + rejected + events, tags);
    assertThat(store.write(id, at(clock, append)).hasDone()).isTrue();
  }

  private static Command at(long clock, Command command) {
    Command.Builder timed = command.toBuilder();
    if (command.hasAppend()) {
      timed.getAppendBuilder().setClock(TimeUnit.MILLISECONDS.toMicros(clock));
    } else {
      timed.getChangeStateBuilder().setTimestamp(clock);
    }
    return timed.build();
  }

  private void restoreWithInterruptions(MachineStore store, BackupTarget target, Manifest backup)
      throws IOException {
    long clock = millis + (random.nextInt(3) - 1) * HOUR;
    BackupChoice choice = BackupChoice.withId(Manifests.describe(backup).id());
    for (int call = 0;
        store.stages().stream().anyMatch(stage -> stage != LoadStatus.Stage.RESTORED);
        call++) {
      assertThat(call).isLessThan(5);
      store.failAfterLoads(call < 4 ? 1 + random.nextInt(4 * store.shards() + 10) : -1);
      assertThat(store.restore(target, choice, clock, progress -> {}))
          .isNotInstanceOf(AdminResult.Refused.class);
      if (random.nextBoolean()) {
        store.reload();
      } else {
        store.freeSpace();
      }
    }
  }

  private static void requireEqual(Map<String, Object> restored, Map<String, Object> old) {
    assertThat(restored.keySet()).isEqualTo(old.keySet());
    old.forEach((asked, found) -> assertThat(restored.get(asked)).as(asked).isEqualTo(found));
  }

  private void requireOffsetsToResume(MachineStore store) {
    for (ReadByOffset which : MachineStore.selections()) {
      List<Item> all = store.byOffset(which, 0);
      if (!all.isEmpty()) {
        int seen = random.nextInt(all.size());
        long offset = all.get(seen).getOffset();
        assertThat(store.byOffset(which, offset)).isEqualTo(all.subList(seen + 1, all.size()));
        assertThat(store.byOffset(which.toBuilder().setTo(offset).build(), 0))
            .isEqualTo(all.subList(0, seen + 1));
      }
    }
  }

  /** The offsets also follow the clock: ten seconds later, another shard gives a larger one. */
  private void requireNewOffsetsBeyond(MachineStore store, long passed) {
    long before = passed;
    for (int i = 0; i < 6; i++) {
      String id = "new|" + stores + "-" + i;
      append(store, id, 0, 1, millis - HOUR + i * 10_000);
      long offset =
          Overlay.parse(
                  store.events(id).get(0).getBytes().asReadOnlyByteBuffer(), EventRecord.parser())
              .getOffset();
      assertThat(offset).isGreaterThan(i == 0 ? before : before + 9_000_000L * store.shards());
      before = offset;
    }
  }

  private static void requireDeletedEventsToLeaveNoKey(MachineStore store) {
    for (String asked : store.view().keySet()) {
      if (asked.startsWith("events of ")) {
        String id = asked.substring("events of ".length());
        store.write(id, deleteEvents(id, Long.MAX_VALUE));
      }
    }
    store.freeAllSpace();
    assertThat(Stream.of('G', 'I', 'J', 'K', 'S', 'x').map(store::keysOfKind)).containsOnly(0L);
    assertThat(store.storedEvents()).isZero();
  }
}

package io.troupe.sharding.internal.migration.copy.to;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.base.sort.DiskSorter;
import io.troupe.sharding.internal.base.sort.SampleOrder;
import io.troupe.sharding.internal.migration.copy.core.Refusals;
import io.troupe.sharding.internal.migration.copy.core.Staging;
import io.troupe.sharding.internal.migration.copy.core.TagSpellings;
import io.troupe.sharding.internal.migration.export.Scope;
import io.troupe.sharding.internal.migration.tables.Collation;
import io.troupe.sharding.internal.migration.tables.Collations;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Finds the ids and tags of the store that the destination would take for one, before anything is
 * written. The ids are sorted on disk into parts that fit into memory. Not thread-safe.
 */
public final class LookAlikes implements Closeable {
  private static final int MEMORY_BYTES = 4 << 20;
  private static final SampleOrder HASH = new SampleOrder(0);

  private final Collations collations;
  private final Staging staging;
  private final Map<Collation, DiskSorter> ids = new LinkedHashMap<>();
  private final TagSpellings ofEvents;
  private final TagSpellings ofStates;

  public LookAlikes(Collations collations, Staging staging) {
    this.collations = collations;
    this.staging = staging;
    this.ofEvents = new TagSpellings(collations.eventTags());
    this.ofStates = new TagSpellings(collations.stateTags());
  }

  /** Sees each record of the chosen types. One entity's snapshot must not meet another's events. */
  public void add(BackupRecord record) {
    if (record.hasState()) {
      add(collations.stateIds(), record);
      ofStates.add(record.getState().getState().getTag(), /* isOfThisCopy= */ true);
    } else if (record.hasHistory() || record.hasSnapshot()) {
      add(collations.eventIds(), record);
      add(collations.snapshotIds(), record);
      record.getHistory().getEventsList().stream()
          .flatMap(event -> event.getEvent().getTagsList().stream())
          .forEach(tag -> ofEvents.add(tag, /* isOfThisCopy= */ true));
    }
  }

  private void add(Optional<Collation> collation, BackupRecord record) {
    if (collation.isEmpty()) {
      return;
    }
    String id = Scope.idOf(record);
    DiskSorter sorter =
        ids.computeIfAbsent(
            collation.get(), _ -> new DiskSorter(staging.directory(), MEMORY_BYTES));
    staging.spool().sort(sorter, HASH.keyOf(id), id.getBytes(UTF_8));
  }

  /** Refuses such ids, or the whole copy for such tags. Returns warnings. */
  public List<String> refuse(Refusals refusals) throws IOException {
    List<String> warnings = new ArrayList<>(collations.warnings());
    warnings.addAll(check(ofEvents, collations.eventTags()));
    warnings.addAll(check(ofStates, collations.stateTags()));
    for (Map.Entry<Collation, DiskSorter> sorted : ids.entrySet()) {
      try (DiskSorter parts = new DiskSorter(staging.directory(), MEMORY_BYTES)) {
        Collation collation = sorted.getKey();
        List<String> bounds = new ArrayList<>();
        inRuns(
            sorted.getValue(),
            batch -> {
              if (bounds.isEmpty()) { // the order of the hashes makes these a random sample
                bounds.addAll(batch);
              }
              collation.divide(
                  batch,
                  bounds,
                  (id, part) -> staging.spool().sort(parts, part, id.getBytes(UTF_8)));
            });
        inRuns(parts, part -> refuse(collation, part, refusals));
      }
    }
    return warnings;
  }

  /** Passes on a batch of different ids at once, but all of one key together. */
  private static void inRuns(DiskSorter sorter, Consumer<List<String>> each) throws IOException {
    Set<String> run = new HashSet<>();
    long[] last = {0};
    sorter.drain((key, id) -> {
      if (key != last[0] && run.size() >= Collation.BATCH) {
        each.accept(List.copyOf(run));
        run.clear();
      }
      last[0] = key;
      run.add(new String(id, UTF_8));
    });
    each.accept(List.copyOf(run));
  }

  private static List<String> check(TagSpellings tags, Optional<Collation> there) {
    there.ifPresent(it -> it.column().list(tag -> tags.add(tag, /* isOfThisCopy= */ false)));
    return tags.requireOneOfEach();
  }

  private static void refuse(Collation collation, List<String> alike, Refusals refusals) {
    for (Set<String> group : collation.groupsAmong(alike)) {
      group.forEach(id -> refusals.add(id, Printable.of(reasonFor(group))));
    }
  }

  static String reasonFor(Set<String> spellings) {
    return ("the destination takes %s for one entity: keep only one of them, or give its columns of"
            + " ids a binary collation without padding")
        .formatted(Collations.shown(spellings));
  }

  @Override
  public void close() throws IOException {
    for (DiskSorter sorter : ids.values()) {
      sorter.close();
    }
  }
}

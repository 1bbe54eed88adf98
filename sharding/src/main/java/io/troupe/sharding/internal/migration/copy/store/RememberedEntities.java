package io.troupe.sharding.internal.migration.copy.store;

import static java.util.stream.Gatherers.windowFixed;

import io.troupe.sharding.internal.base.pekko.RememberedByPekko;
import io.troupe.sharding.internal.migration.copy.core.Entity;
import io.troupe.sharding.internal.migration.copy.core.StoredObjects;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Remember;
import io.troupe.sharding.internal.proto.store.Snapshot;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Has the store remember the entities of a file, and those that Cluster Sharding has persisted. The
 * journal of one of Pekko's shards is copied like any other, and is read here before and after.
 */
record RememberedEntities(StoreRecords store, StoredObjects objects) {
  private static final int ENTITIES_IN_COMMAND = 200;

  /**
   * Notes each entity that an earlier copy may have had the store remember. That copy may have been
   * killed before it forgot those that its events stop.
   */
  void noteBefore(Entity entity) {
    if (typeOf(entity).isPresent()) {
      Set<String> ever = new HashSet<>();
      replay(
          entity.id(),
          store.snapshotFrom(entity.id(), 0),
          stored -> RememberedByPekko.addStarted(stored, ever));
      entity.staged().addAllRememberedBefore(ever);
    }
  }

  /** Call it before the id's snapshots are replaced, which tell a repeated copy what to forget. */
  void write(Entity entity) {
    entity
        .remembered()
        .ifPresent(one -> change(one.getType(), Set.of(one.getEntityId()), /* forget= */ false));
    String type = typeOf(entity).orElse(null);
    if (type != null) {
      Set<String> now = new HashSet<>();
      Optional<Snapshot> snapshot =
          entity.snapshots().findFirst().or(() -> store.snapshotFrom(entity.id(), 0));
      replay(entity.id(), snapshot, stored -> RememberedByPekko.apply(stored, now));
      Set<String> stopped = new HashSet<>(entity.staged().getRememberedBeforeList());
      stopped.removeAll(now);
      change(type, stopped, /* forget= */ true);
      change(type, now, /* forget= */ false);
    }
  }

  private static Optional<String> typeOf(Entity entity) {
    return RememberedByPekko.typeOf(entity.id()).filter(type -> entity.staged().getIsJournalRead());
  }

  /** Passes on the state of a snapshot, and the store's events after it. */
  private void replay(String shardId, Optional<Snapshot> snapshot, Consumer<Object> each) {
    snapshot.ifPresent(it -> each.accept(objects.payload("snapshot", it.getState())));
    long read = snapshot.map(Snapshot::getSequenceNr).orElse(0L);
    List<EventRecord> page;
    do {
      page = store.events(shardId, read + 1, Long.MAX_VALUE);
      for (EventRecord event : page) {
        each.accept(objects.event(shardId, event).payload());
        read = Entity.numberOf(event);
      }
    } while (!page.isEmpty());
  }

  private void change(String type, Set<String> entityIds, boolean forget) {
    Map<Integer, List<String>> byShard =
        entityIds.stream()
            .collect(Collectors.groupingBy(id -> store.shards().numberOf(type + "|" + id)));
    for (List<String> ids : byShard.values()) {
      for (List<String> some : ids.stream().gather(windowFixed(ENTITIES_IN_COMMAND)).toList()) {
        Remember.Builder remember =
            Remember.newBuilder().setType(type).setForget(forget).addAllEntityIds(some);
        store.write(type + "|" + ids.getFirst(), Command.newBuilder().setRemember(remember));
      }
    }
  }
}

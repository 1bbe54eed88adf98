package io.troupe.sharding.internal.data.copy;

import io.troupe.sharding.internal.pekko.RememberedByPekko;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Remember;
import io.troupe.sharding.internal.proto.store.Snapshot;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Has the store remember the entities of a file, and those that Cluster Sharding has persisted. The
 * journal of one of Pekko's shards is copied like any other, and is read here before and after.
 */
record RememberedEntities(StoreRecords store, StoredObjects objects) {
  private static final int ENTITIES_IN_COMMAND = 200;

  void noteBefore(Entity entity) {
    if (typeOf(entity).isPresent()) {
      entity.staged().addAllRememberedBefore(entitiesOf(entity.id()));
    }
  }

  void write(Entity entity) {
    entity
        .remembered()
        .ifPresent(one -> change(one.getType(), Set.of(one.getEntityId()), /* forget= */ false));
    typeOf(entity)
        .ifPresent(
            type -> {
              Set<String> now = entitiesOf(entity.id());
              Set<String> stopped = new HashSet<>(entity.staged().getRememberedBeforeList());
              stopped.removeAll(now);
              change(type, stopped, /* forget= */ true);
              if (entity.staged().getStored() < entity.history().getHighest()
                  || entity.staged().getIsSnapshotStoreRead()) {
                change(type, now, /* forget= */ false);
              }
            });
  }

  private static Optional<String> typeOf(Entity entity) {
    return RememberedByPekko.typeOf(entity.id()).filter(type -> entity.staged().getIsJournalRead());
  }

  private Set<String> entitiesOf(String shardId) {
    Set<String> entityIds = new HashSet<>();
    Optional<Snapshot> snapshot = store.snapshotFrom(shardId, 0);
    snapshot.ifPresent(
        it -> RememberedByPekko.apply(objects.payload("snapshot", it.getState()), entityIds));
    long read = snapshot.map(Snapshot::getSequenceNr).orElse(0L);
    List<EventRecord> page;
    do {
      page = store.events(shardId, read + 1, Long.MAX_VALUE);
      for (EventRecord event : page) {
        RememberedByPekko.apply(objects.event(shardId, event).payload(), entityIds);
        read = Entity.numberOf(event);
      }
    } while (!page.isEmpty());
    return entityIds;
  }

  private void change(String type, Set<String> entityIds, boolean forget) {
    Map<Integer, List<String>> byShard =
        entityIds.stream()
            .collect(Collectors.groupingBy(id -> store.shards().numberOf(type + "|" + id)));
    for (List<String> ids : byShard.values()) {
      for (int from = 0; from < ids.size(); from += ENTITIES_IN_COMMAND) {
        Remember.Builder some =
            Remember.newBuilder()
                .setType(type)
                .setForget(forget)
                .addAllEntityIds(
                    ids.subList(from, Math.min(ids.size(), from + ENTITIES_IN_COMMAND)));
        store.write(type + "|" + ids.get(0), Command.newBuilder().setRemember(some));
      }
    }
  }
}

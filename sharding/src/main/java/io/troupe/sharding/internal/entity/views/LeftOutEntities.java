package io.troupe.sharding.internal.entity.views;

import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.proto.views.KeptView;
import io.troupe.sharding.internal.proto.views.KeptViews;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The views that are read without some entities, in the shards that this node leads. Thread-safe.
 */
final class LeftOutEntities {
  private final Map<Integer, KeptViews> byShard = new ConcurrentHashMap<>();

  void note(int shard, KeptViews kept) {
    byShard.put(shard, kept);
  }

  void forget(int shard) {
    byShard.remove(shard);
  }

  /** The lines have no ids, as health is open to callers who may not read data. */
  List<String> problems() {
    return byShard.values().stream()
        .flatMap(kept -> kept.getViewsList().stream())
        .filter(view -> !view.getIsDropped() && view.getLeftOut() > 0)
        .map(LeftOutEntities::problemOf)
        .distinct()
        .sorted()
        .toList();
  }

  private static String problemOf(KeptView view) {
    return "the view %s is read without some entities of type %s. `troupe views` names them: correct or erase them"
        .formatted(view.getName(), Printable.of(view.getType()));
  }
}

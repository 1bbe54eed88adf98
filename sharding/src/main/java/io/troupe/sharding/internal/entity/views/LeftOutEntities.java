package io.troupe.sharding.internal.entity.views;

import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.common.FindingCode;
import io.troupe.sharding.internal.proto.views.KeptView;
import io.troupe.sharding.internal.proto.views.KeptViews;
import io.troupe.sharding.ring.Finding;
import java.util.Comparator;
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
  List<Finding> problems() {
    return byShard.values().stream()
        .flatMap(kept -> kept.getViewsList().stream())
        .filter(view -> !view.getIsDropped() && view.getLeftOut() > 0)
        .map(LeftOutEntities::problemOf)
        .distinct()
        .sorted(Comparator.comparing(Finding::summary))
        .toList();
  }

  private static Finding problemOf(KeptView view) {
    return FindingCode.VIEW_INCOMPLETE.of(
        "the view %s is read without some entities of type %s"
            .formatted(view.getName(), Printable.of(view.getType())),
        "correct or erase those that `troupe views` names");
  }
}

package io.troupe.sharding.internal.entity.views;

import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.proto.views.KeptView;
import io.troupe.sharding.internal.proto.views.KeptViews;
import io.troupe.sharding.internal.shard.machine.views.ViewRecords;
import io.troupe.sharding.ring.Finding;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The views that an entity keeps closed, that are read without some entities, or whose leaders have
 * different functions, in the shards that this node leads. Thread-safe.
 */
final class ViewFindings {
  private final Map<Integer, List<Finding>> byShard = new ConcurrentHashMap<>();

  /** Notes the views of a shard, and for which of them the leaders' agreement is overdue. */
  void note(int shard, KeptViews kept, Predicate<KeptView> isOverdue) {
    byShard.put(
        shard,
        kept.getViewsList().stream()
            .filter(view -> !view.getIsDropped())
            .flatMap(view ->
                Stream.of(
                    failed(view),
                    incomplete(view),
                    Optional.of(view).filter(isOverdue).map(ViewFindings::disagreement)))
            .flatMap(Optional::stream)
            .toList());
  }

  void forget(int shard) {
    byShard.remove(shard);
  }

  /** The lines have no ids, as health is open to callers who may not read data. */
  List<Finding> problems() {
    return byShard.values().stream()
        .flatMap(List::stream)
        .distinct()
        .sorted(Comparator.comparing(Finding::summary))
        .toList();
  }

  private static Finding disagreement(KeptView view) {
    return FindingCode.VIEW_INCOMPLETE.of(
        ("the view %s keeps old rows of type %s, as the leaders of the shards have had different"
                + " code for its function for over %d min")
            .formatted(
                view.getName(), Printable.of(view.getType()), LeaderAgreement.PATIENCE.toMinutes()),
        "run one build of the application on all nodes, or give the view a new version with"
            + " withVersion");
  }

  /** Nobody reads the rows of a type that is withdrawn. */
  private static Optional<Finding> failed(KeptView view) {
    if (view.getFailure().isEmpty() || view.getIsWithdrawn()) {
      return Optional.empty();
    } else if (ViewRecords.isReady(view)) {
      return Optional.of(
          FindingCode.VIEW_INCOMPLETE.of(
              "the view %s keeps old rows of an entity of type %s, as its new rows cannot be made"
                  .formatted(view.getName(), Printable.of(view.getType())),
              "correct the cause that `troupe views` names, or remove these rows with `troupe views"
                  + " leave-out VIEW TYPE ID --yes`"));
    }
    return Optional.of(
        FindingCode.VIEW_CLOSED.of(
            "the view %s cannot be read, as the rows of an entity of type %s cannot be made"
                .formatted(view.getName(), Printable.of(view.getType())),
            "correct the cause that `troupe views` names, or open the view with `troupe views"
                + " leave-out VIEW TYPE ID --yes`"));
  }

  private static Optional<Finding> incomplete(KeptView view) {
    if (view.getLeftOut() == 0) {
      return Optional.empty();
    }
    return Optional.of(
        FindingCode.VIEW_INCOMPLETE.of(
            "the view %s is read without some entities of type %s"
                .formatted(view.getName(), Printable.of(view.getType())),
            "correct or erase those that `troupe views` names"));
  }
}

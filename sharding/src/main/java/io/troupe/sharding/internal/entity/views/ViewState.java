package io.troupe.sharding.internal.entity.views;

import io.troupe.persistence.Printable;
import io.troupe.sharding.ViewNotReadyException;
import io.troupe.sharding.internal.proto.views.KeptView;
import io.troupe.sharding.internal.proto.views.KeptViews;
import io.troupe.sharding.internal.shard.machine.views.ViewRecords;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The progress of a view in all shards together.
 *
 * @param done the entities whose rows were made in the present build
 * @param total the entities of that build that the shards have listed so far
 * @param leftOut the entities that the view is read without; they count as done
 * @param isListed whether all shards keep the view, and have listed their entities
 * @param isStale whether some rows may be those of a former function
 * @param failure names an entity whose rows cannot be made, and says why
 */
public record ViewState(
    long rows,
    long done,
    long total,
    long leftOut,
    boolean isListed,
    boolean isStale,
    Optional<String> failure) {

  /** Adds up what each shard keeps of a view of some types. */
  public static ViewState of(List<KeptViews> shards, String view, Collection<String> types) {
    List<KeptView> parts =
        shards.stream()
            .flatMap(shard -> shard.getViewsList().stream())
            .filter(it ->
                !it.getIsDropped() && it.getName().equals(view) && types.contains(it.getType()))
            .toList();
    long total = parts.stream().mapToLong(KeptView::getMarked).sum();
    long leftOut = parts.stream().mapToLong(KeptView::getLeftOut).sum();
    // While the view is closed, a stale entity that fails is not the reason.
    boolean isOpen = parts.stream().allMatch(ViewRecords::isReady);
    return new ViewState(
        parts.stream().mapToLong(KeptView::getRows).sum(),
        total - parts.stream().mapToLong(KeptView::getOutdated).sum() + leftOut,
        total,
        leftOut,
        parts.size() == shards.size() * types.size()
            && parts.stream().noneMatch(KeptView::hasNextId),
        parts.stream().anyMatch(ViewRecords::hasStaleRows),
        parts.stream()
            .filter(it -> !it.getFailure().isEmpty())
            .filter(it -> isOpen || !ViewRecords.isReady(it))
            .findFirst()
            .map(it ->
                "the rows of %s cannot be made: %s"
                    .formatted(
                        Printable.of(it.getType() + "|" + it.getFailedId()),
                        Printable.of(it.getFailure()))));
  }

  /** Returns the types of each view that some shard has not withdrawn, all sorted by name. */
  public static Map<String, Set<String>> typesByView(List<KeptViews> shards) {
    Map<String, Set<String>> types = new TreeMap<>();
    shards.stream()
        .flatMap(shard -> shard.getViewsList().stream())
        .filter(view -> !view.getIsDropped() && !view.getIsWithdrawn())
        .forEach(view ->
            types.computeIfAbsent(view.getName(), name -> new TreeSet<>()).add(view.getType()));
    return types;
  }

  ViewState listed() {
    return new ViewState(rows, done, total, leftOut, true, isStale, failure);
  }

  public boolean isReady() {
    return isListed && done == total;
  }

  ViewNotReadyException notReady(String view) {
    String advice =
        failure
            .map(why ->
                ", but "
                    + why
                    + ". Correct the view's function, or the entity. `troupe views leave-out"
                    + " VIEW TYPE ID` opens the view without the entity")
            .orElse(
                (isListed ? "" : ", and more may follow")
                    + ": read again later, or wait with Views.whenReady. If this lasts, see that"
                    + " all nodes declare this version of the view, with the same types");
    return new ViewNotReadyException(
        "the view %s is being built. It has %d of %d entities%s"
            .formatted(view, done, total, advice),
        done,
        total);
  }
}

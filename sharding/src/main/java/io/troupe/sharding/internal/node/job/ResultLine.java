package io.troupe.sharding.internal.node.job;

import io.troupe.sharding.AdminResult;
import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.Mend;
import io.troupe.sharding.spi.JobList;
import io.troupe.sharding.spi.Order;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A line of the audit trail about the end of a job. A job that is done for its caller may have
 * refused some of its entities, or all of them.
 */
record ResultLine(Order order, String result) {
  private static final String DONE = "done";
  private static final String PARTLY_DONE = "partly done";
  private static final String REFUSED = "refused";

  static List<ResultLine> of(Order order, AdminResult<?> result, boolean isPartial) {
    if (!(result instanceof AdminResult.Done<?> done)) {
      return List.of(new ResultLine(order, JobList.stateOf(result)));
    }
    return switch (done.value()) {
      case Mend.Plan plan ->
          ofEntities(order, plan.versions().keySet(), plan.unchanged(), plan.refused());
      case Mend.Result mend -> ofEntities(order, mend.mended(), mend.unchanged(), mend.refused());
      case Copied copied when !copied.refused().isEmpty() -> {
        Order counted = order.with(REFUSED, copied.refused().size());
        yield List.of(new ResultLine(counted, hasCopiedAny(copied) ? PARTLY_DONE : REFUSED));
      }
      case Mend.Findings found ->
          List.of(new ResultLine(naming(order, found.failing().keySet()), DONE));
      case null, default -> List.of(new ResultLine(order, isPartial ? PARTLY_DONE : DONE));
    };
  }

  private static boolean hasCopiedAny(Copied it) {
    return it.events() + it.snapshots() + it.states() + it.sends() + it.timers() + it.keys() > 0;
  }

  /** Each entity is in the line that says what has happened to it. */
  private static List<ResultLine> ofEntities(
      Order order,
      Collection<String> done,
      Map<String, String> unchanged,
      Map<String, String> refused) {
    List<ResultLine> lines =
        Stream.of(
                new ResultLine(naming(order, done), refused.isEmpty() ? DONE : PARTLY_DONE),
                new ResultLine(naming(order, unchanged.keySet()), "unchanged"),
                new ResultLine(naming(order, refused.keySet()), REFUSED))
            .filter(line -> !line.order().persistenceIds().isEmpty())
            .toList();
    return lines.isEmpty() ? List.of(new ResultLine(order, "unchanged")) : lines;
  }

  /** The subject of the order is the type of the entities. */
  private static Order naming(Order order, Collection<String> entityIds) {
    return new Order(
        order.name(),
        order.action(),
        order.subject(),
        order.details(),
        order.privateDetails(),
        entityIds.stream().map(id -> order.subject() + "|" + id).toList());
  }
}

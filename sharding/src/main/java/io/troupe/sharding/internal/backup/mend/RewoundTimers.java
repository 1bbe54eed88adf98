package io.troupe.sharding.internal.backup.mend;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.backup.mend.EntityPlan.Rewind;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.proto.rows.Delivery;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Refuses a rewind while timers or calls of the rewound writes wait. Only an operator can decide
 * about them: one may charge for an event that no longer counts, and another may be the next round
 * of a series that would end without it.
 */
final class RewoundTimers {
  private static final int MAX_PAGES = 100;
  private static final int MAX_NAMED = 3;

  private RewoundTimers() {}

  /** Returns a stage that fails with a {@link Refusal} if such a timer or call may wait. */
  static CompletionStage<?> requireNone(TrialStates trials, Rewind rewind) {
    StoredEntity stored = trials.stored();
    return stored
        .waiting(trials.setup().steps(), MAX_PAGES)
        .thenCompose(waiting -> {
          if (!waiting.isComplete()) {
            throw new Refusal(
                "too many outbox messages and timers wait to tell which of them its later writes"
                    + " have made: let all go on with --keep-timers");
          }
          return waiting.timers().isEmpty()
              ? completedStage(List.<Delivery>of())
              : isRewound(trials, rewind)
                  .thenApply(test -> waiting.timers().stream().filter(test).toList());
        })
        .thenAccept(rewound -> {
          if (!rewound.isEmpty()) {
            throw refusal(rewound);
          }
        });
  }

  /**
   * The number of a timer is an offset after those of the events of its write. An import gives new
   * numbers, so all that it has confirmed after an event may belong to that event.
   */
  private static CompletionStage<Predicate<Delivery>> isRewound(TrialStates trials, Rewind rewind) {
    StoredEntity stored = trials.stored();
    if (rewind.backedUp().isPresent()) {
      return trials
          .setup()
          .steps()
          .blocking(() -> {
            Set<Long> saved = new HashSet<>();
            rewind
                .backedUp()
                .orElseThrow()
                .forEachDelivery(it -> saved.add(it.getId().getNumber()));
            return timer -> !saved.contains(timer.getId().getNumber());
          });
    } else if (rewind.to() >= stored.newest()) {
      return completedStage(_ -> false);
    } else if (rewind.to() < stored.status().getDeletedTo()) {
      return completedStage(_ -> true);
    }
    return stored
        .events(rewind.to(), stored.newest())
        .thenApply(later -> {
          long first = later.getEventsCount() == 0 ? 0 : later.getEvents(0).getOffset();
          return timer -> Math.max(timer.getId().getNumber(), timer.getConfirmed()) > first;
        });
  }

  private static Refusal refusal(List<Delivery> rewound) {
    String named =
        rewound.stream()
            .limit(MAX_NAMED)
            .map(RewoundTimers::nameOf)
            .collect(Collectors.joining(", "));
    return new Refusal(
        ("what the repair takes back may have made its %s%s, which would still take effect: drop"
                + " each with `troupe deliveries drop TYPE ID NUMBER`, or let all go on with"
                + " --keep-timers")
            .formatted(
                named,
                rewound.size() > MAX_NAMED
                    ? " and " + (rewound.size() - MAX_NAMED) + " more"
                    : ""));
  }

  private static String nameOf(Delivery timer) {
    return "%s (number %d)"
        .formatted(
            timer.hasCall()
                ? "call " + timer.getCall().getKind()
                : "timer " + Printable.of(timer.getId().getTimer()),
            timer.getId().getNumber());
  }
}

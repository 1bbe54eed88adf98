package io.troupe.sharding.internal.admin;

import io.troupe.protocols.GroupId;
import io.troupe.sharding.AdminResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Combines the results of the steps of a procedure. */
final class StepResults {
  /** A message gives the reasons for at most so many groups. */
  private static final int MAX_REASONS = 3;

  private StepResults() {}

  static <T> CompletionStage<AdminResult<T>> refused(String message) {
    return CompletableFuture.completedStage(new AdminResult.Refused<>(message));
  }

  /** Goes on if a step that changes nothing is done. Otherwise the procedure is refused. */
  static <A, B> CompletionStage<AdminResult<B>> andThen(
      CompletionStage<AdminResult<A>> first, Function<A, CompletionStage<AdminResult<B>>> next) {
    return first.thenCompose(result ->
        switch (result) {
          case AdminResult.Done<A>(A value) -> next.apply(value);
          case AdminResult.Refused<A>(String message) -> refused(message);
          case AdminResult.Unknown<A>(String message) -> refused(message);
        });
  }

  /** A refusal says that nothing was changed, which is wrong if an earlier step may have. */
  static <T> AdminResult<T> afterChange(AdminResult<T> result) {
    return result instanceof AdminResult.Refused<T> refused
        ? new AdminResult.Unknown<>(refused.message())
        : result;
  }

  /**
   * Waits for a step in each of several groups.
   *
   * @param steps each says whether its group was concerned
   * @return the groups that were concerned, if all steps are done
   */
  static CompletionStage<AdminResult<List<GroupId>>> ofAll(
      Map<GroupId, CompletionStage<AdminResult<Boolean>>> steps) {
    Map<GroupId, CompletableFuture<AdminResult<Boolean>>> results = new LinkedHashMap<>();
    steps.forEach((group, step) -> results.put(group, step.toCompletableFuture()));
    return CompletableFuture.allOf(results.values().toArray(CompletableFuture<?>[]::new))
        .thenApply(all -> summary(results));
  }

  private static AdminResult<List<GroupId>> summary(
      Map<GroupId, CompletableFuture<AdminResult<Boolean>>> completed) {
    List<GroupId> done = new ArrayList<>();
    List<String> reasons = new ArrayList<>();
    boolean isUnknown = false;
    for (Map.Entry<GroupId, CompletableFuture<AdminResult<Boolean>>> each : completed.entrySet()) {
      switch (each.getValue().join()) {
        case AdminResult.Refused<Boolean>(String message) -> reasons.add(message);
        case AdminResult.Unknown<Boolean>(String message) -> {
          reasons.add(message);
          isUnknown = true;
        }
        case AdminResult.Done<Boolean>(Boolean wasConcerned) -> {
          if (wasConcerned) {
            done.add(each.getKey());
          }
        }
      }
    }
    if (reasons.isEmpty()) {
      return new AdminResult.Done<>(List.copyOf(done));
    }
    String message =
        "done for %d of %d groups; %s%s"
            .formatted(
                done.size(),
                done.size() + reasons.size(),
                reasons.stream().limit(MAX_REASONS).collect(Collectors.joining("; ")),
                reasons.size() > MAX_REASONS ? "; and more" : "");
    return isUnknown || !done.isEmpty()
        ? new AdminResult.Unknown<>(message)
        : new AdminResult.Refused<>(message);
  }
}

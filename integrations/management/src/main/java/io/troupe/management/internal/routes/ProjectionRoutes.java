package io.troupe.management.internal.routes;

import io.troupe.actors.spi.Stages;
import io.troupe.management.spi.Access;
import io.troupe.management.spi.Call;
import io.troupe.management.spi.Json;
import io.troupe.management.spi.Problem;
import io.troupe.management.spi.Router;
import io.troupe.sharding.spi.ProjectionSlot;
import io.troupe.sharding.spi.StoredProjections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.persistence.query.Offset;

/** Lists the projections of the whole store, and pauses, resumes, resets or divides one. */
public final class ProjectionRoutes {
  private final ActorSystem<?> system;
  private final Store store;

  /** Not shared with other routes, as each open dashboard keeps reading this list. */
  private final DataReads reads;

  record ListView(List<ProjectionView> projections) {}

  record ChangedView(String name, List<String> keys) {}

  public ProjectionRoutes(ActorSystem<?> system, Store store) {
    this.system = system;
    this.store = store;
    this.reads = new DataReads(system);
  }

  public void addTo(Router router) {
    // Answers `{projections[{name, key, state, offset, node, failure, lag{waiting, more, millis},
    // next{persistenceId, sequenceNr, offset}}]}`, with each worker. `offset` is a text, and shows
    // `(a text)` for a `String`. What is absent or not known is `null`. See
    // docs/build/projections.md.
    router.get("/troupe/projections", Access.WATCH, this::list);
    // Takes `{name, key?}`, and pauses all workers without `key`. Answers `{name, keys[]}`: the
    // workers that were changed; 404 if there is none.
    router.post(
        "/troupe/projections/pause",
        call -> each(Body.of(call, "name", "key"), ProjectionSlot::pause));
    // Takes and answers the same as `pause`.
    router.post(
        "/troupe/projections/resume",
        call -> each(Body.of(call, "name", "key"), ProjectionSlot::resume));
    // Takes `{name, key?, offset?}`, and answers as `pause` does. Without `offset`, the workers
    // begin again. 409 if that would count events twice.
    router.post("/troupe/projections/reset", this::reset);
    // Takes `{name, ranges}`. Answers `{name, keys[]}`: the new slice ranges; 409 if the projection
    // has none.
    router.post("/troupe/projections/ranges", this::changeRanges);
  }

  private StoredProjections open() {
    store.placed();
    StoredProjections projections = new StoredProjections(system);
    if (!projections.isOpen()) {
      throw DataReads.NOT_OPEN.raised();
    }
    return projections;
  }

  private CompletionStage<HttpResponse> list(Call call) {
    return reads.run(
        "The shards",
        DataReads.ALL_SHARDS,
        open()::statusOfAll,
        all ->
            Json.ok(
                new ListView(
                    all.stream()
                        .map(ProjectionView::of)
                        .map(it -> call.mayReadData() ? it : it.withoutData())
                        .toList())));
  }

  private CompletionStage<HttpResponse> reset(Call call) {
    Body body = Body.of(call, "name", "key", "offset");
    if (!body.has("offset")) {
      return each(
          body,
          slot -> slot.requireReset(Offset.noOffset()),
          slot -> slot.reset(Offset.noOffset()));
    }
    long offset = body.positiveNumber("offset");
    return each(
        body,
        slot -> slot.requireReset(Offset.sequence(offset)),
        slot -> slot.resetToNumber(offset));
  }

  /** Changes the worker with the body's key, or else all workers of the projection. */
  private CompletionStage<HttpResponse> each(
      Body body, Function<ProjectionSlot, CompletionStage<Done>> change) {
    return each(body, _ -> CompletableFuture.completedStage(Done.done()), change);
  }

  /** Does the same, but changes no worker unless all pass a check. */
  private CompletionStage<HttpResponse> each(
      Body body,
      Function<ProjectionSlot, CompletionStage<Done>> check,
      Function<ProjectionSlot, CompletionStage<Done>> change) {
    String name = body.text("name");
    Optional<String> key = body.optionalText("key");
    StoredProjections projections = open();
    return answer(
        name,
        () ->
            projections
                .slots(name)
                .thenApply(all -> chosen(all, key))
                .thenCompose(slots -> Stages.all(slots.stream().map(check)).thenApply(_ -> slots))
                .thenCompose(
                    slots -> Stages.all(slots.stream().map(change)).thenApply(done -> slots)));
  }

  private static List<ProjectionSlot> chosen(List<ProjectionSlot> all, Optional<String> key) {
    List<ProjectionSlot> chosen =
        all.stream().filter(slot -> key.map(slot.key()::equals).orElse(true)).toList();
    if (chosen.isEmpty()) {
      String what =
          all.isEmpty() ? "No projection has this name" : "The projection has no such key";
      throw new Problem(404, "Not found", what + ": see `troupe projection list`.").raised();
    }
    return chosen;
  }

  private CompletionStage<HttpResponse> changeRanges(Call call) {
    Body body = Body.of(call, "name", "ranges");
    String name = body.text("name");
    int ranges = (int) Math.min(Integer.MAX_VALUE, body.positiveNumber("ranges"));
    StoredProjections projections = open();
    return answer(
        name,
        () -> projections.changeRanges(name, ranges).thenCompose(done -> projections.slots(name)));
  }

  private static CompletionStage<HttpResponse> answer(
      String name, Supplier<CompletionStage<List<ProjectionSlot>>> change) {
    return CompletableFuture.completedStage(change)
        .thenCompose(Supplier::get)
        .handle((slots, failure) ->
            failure == null
                ? Json.ok(new ChangedView(name, slots.stream().map(ProjectionSlot::key).toList()))
                : problemOf(Stages.causeOf(failure)).toResponse());
  }

  private static Problem problemOf(Throwable cause) {
    String message = String.valueOf(cause.getMessage());
    return switch (cause) {
      case Problem.Raised raised -> raised.problem();
      case IllegalArgumentException _ -> Problem.badRequest(message);
      case UnsupportedOperationException _ -> new Problem(409, "Nothing changed", message);
      default -> Problem.changeUnknown(message);
    };
  }
}

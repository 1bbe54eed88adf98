package io.troupe.management.internal.routes;

import io.troupe.management.internal.jobs.Jobs;
import io.troupe.management.spi.Access;
import io.troupe.management.spi.Call;
import io.troupe.management.spi.Json;
import io.troupe.management.spi.Problem;
import io.troupe.management.spi.Router;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Migration;
import io.troupe.sharding.Migration.Option;
import io.troupe.sharding.Progress;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.spi.StorePresence;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Shows the migration from a database, and starts the jobs of its steps. */
public final class MigrationRoutes {
  private static final Map<String, Option> OPTIONS =
      Map.of(
          "noTags", Option.NO_TAGS,
          "leaveUnlistedIds", Option.LEAVE_UNLISTED_IDS,
          "noTriggers", Option.NO_TRIGGERS,
          "unverified", Option.UNVERIFIED,
          "noFollow", Option.NO_FOLLOW,
          "leaveRefusedIds", Option.LEAVE_REFUSED_IDS,
          "leaveProjections", Option.LEAVE_PROJECTIONS,
          "leaveSendsAndTimers", Option.LEAVE_SENDS_AND_TIMERS);

  private final ActorSystem<?> system;
  private final Store store;
  private final Jobs jobs;

  public MigrationRoutes(ActorSystem<?> system, Store store, Jobs jobs) {
    this.system = system;
    this.store = store;
    this.jobs = jobs;
  }

  public void addTo(Router router) {
    // Answers the migration: `{phase, node, progress, lagMillis, problem, verification,
    // refusedCount, refused{id: reason}, warnings[], hasTriggers, workers{name: lag},
    // obstacles[],
    // offsets{tag: offset}, statements[], next}`.
    // Ids, tags and values need the role read. See docs/migrate/steps.md.
    router.get("/troupe/migration", Access.WATCH, this::show);
    // Takes `{tags?[], noTags?, leaveUnlistedIds?, noTriggers?}`, which are the options of `troupe
    // migrate
    // start`.
    // Starts a job with the migration as its result.
    router.post("/troupe/migration/start", this::start);
    // Starts a job with the migration as its result, also if the job finds differences.
    router.post(
        "/troupe/migration/verify", call -> begin(call, "verify", ShardingAdmin::verifyMigration));
    // Takes `{unverified?, noFollow?, leaveRefusedIds?, leaveProjections?, leaveWorkers?[]}`.
    // Starts a job with the
    // migration as its result.
    router.post("/troupe/migration/cutover", this::cutOver);
    // Takes `{leaveSendsAndTimers?, leaveRefusedIds?, leaveProjections?, leaveWorkers?[]}`. Starts
    // a job with the
    // migration as its result.
    router.post("/troupe/migration/rollback", this::rollBack);
    // Takes `{leaveRefusedIds?}`. Starts a job with the migration as its result.
    router.post("/troupe/migration/complete", this::complete);
  }

  private CompletionStage<HttpResponse> show(Call call) {
    store.admin();
    return StorePresence.migration(system)
        .<CompletionStage<HttpResponse>>map(now ->
            CompletableFuture.completedStage(Json.ok(MigrationView.of(now, call.mayReadData()))))
        .orElseGet(() ->
            new Problem(
                    503,
                    "Not known",
                    "This node has not read the state of the migration yet: see `troupe status`. If"
                        + " the nodes wait for a command to bootstrap their cluster, run `troupe"
                        + " migrate start`.")
                .toStage());
  }

  private CompletionStage<HttpResponse> start(Call call) {
    Body body = Body.of(call, "tags", "noTags", "leaveUnlistedIds", "noTriggers");
    List<String> tags = body.optionalTexts("tags").orElse(List.of());
    Set<Option> options = optionsOf(body);
    if (tags.contains("") || (!tags.isEmpty() && options.contains(Option.NO_TAGS))) {
      return Problem.badRequest("Give either \"tags\" that are not empty, or \"noTags\".")
          .toStage();
    }
    return begin(call, "start", (admin, progress) -> admin.startMigration(tags, options, progress));
  }

  private CompletionStage<HttpResponse> cutOver(Call call) {
    Body body =
        Body.of(
            call, "unverified", "noFollow", "leaveRefusedIds", "leaveProjections", "leaveWorkers");
    Set<Option> options = optionsOf(body);
    Set<String> left = Set.copyOf(body.optionalTexts("leaveWorkers").orElse(List.of()));
    return begin(call, "cutover", (admin, progress) -> admin.cutOver(options, left, progress));
  }

  private CompletionStage<HttpResponse> rollBack(Call call) {
    Body body =
        Body.of(call, "leaveSendsAndTimers", "leaveRefusedIds", "leaveProjections", "leaveWorkers");
    Set<Option> options = optionsOf(body);
    Set<String> left = Set.copyOf(body.optionalTexts("leaveWorkers").orElse(List.of()));
    return begin(call, "rollback", (admin, progress) -> admin.rollBack(options, left, progress));
  }

  private CompletionStage<HttpResponse> complete(Call call) {
    Set<Option> options = optionsOf(Body.of(call, "leaveRefusedIds"));
    return begin(call, "complete", (admin, progress) -> admin.completeMigration(options));
  }

  private static Set<Option> optionsOf(Body body) {
    return OPTIONS.entrySet().stream()
        .filter(option -> body.flag(option.getKey()))
        .map(Map.Entry::getValue)
        .collect(Collectors.toSet());
  }

  private CompletionStage<HttpResponse> begin(
      Call call,
      String verb,
      BiFunction<ShardingAdmin, Consumer<Progress>, CompletionStage<AdminResult<Migration>>> step) {
    ShardingAdmin admin = store.admin();
    return JobRoutes.begun(
        call,
        jobs.<Migration>start(
            "migrate-" + verb,
            "",
            progress -> step.apply(admin, progress),
            now -> MigrationView.of(now, /* showsData= */ true)));
  }
}

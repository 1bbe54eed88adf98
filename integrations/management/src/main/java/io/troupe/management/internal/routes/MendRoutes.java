package io.troupe.management.internal.routes;

import io.troupe.management.internal.jobs.Jobs;
import io.troupe.management.internal.security.Locations;
import io.troupe.management.spi.Call;
import io.troupe.management.spi.Problem;
import io.troupe.management.spi.Router;
import io.troupe.sharding.Mend;
import io.troupe.sharding.ShardingAdmin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** Starts the jobs that find failing entities, plan a mend, and carry it out. */
public final class MendRoutes {
  /**
   * A job outlives an erasure, so it keeps ids and states only until its client has had time to
   * ask.
   */
  private static final Duration RESULT_TIME = Duration.ofMinutes(1);

  private static final List<String> FIELDS =
      List.of(
          "type",
          "ids",
          "dropSnapshotsSince",
          "toEvent",
          "source",
          "before",
          "backup",
          "trustUnencrypted",
          "takenBack",
          "keepTimers",
          "undo");

  private final ActorSystem<?> system;
  private final Store store;
  private final Jobs jobs;
  private final Locations locations;

  record FindingsView(long tried, Map<String, String> failing, @Nullable String next) {}

  public MendRoutes(ActorSystem<?> system, Store store, Jobs jobs, Locations locations) {
    this.system = system;
    this.store = store;
    this.jobs = jobs;
    this.locations = locations;
  }

  public void addTo(Router router) {
    // Takes `{type, ids[], dropSnapshotsSince?, toEvent?, source?, before?, backup?,
    // trustUnencrypted?, takenBack?, keepTimers?, undo?}`.
    // Starts a job with the result `{changes[{id, version, before, after, notes[]}], unchanged{},
    // refused{}}`. After a minute the result is `{expired}`. See docs/operate/repair.md.
    router.postToRead("/troupe/mend/plan", this::plan);
    // Takes the fields of `/troupe/mend/plan`, and `versions[]` with the `version` of each id.
    // With `evenIfWritten`, an entity may lose what it has written since the plan.
    // Starts a job with the result `{mended[], unchanged{}, refused{}}`, which is kept for a
    // minute.
    router.post("/troupe/mend", this::mend);
    // Takes `{type, after?}`. Starts a job that tries to recover each entity of the type, with the
    // result `{tried, failing{}, next}`, which is kept for a minute. After about 1,000 failing
    // entities, `next` is the `after` of a further job.
    router.postToRead("/troupe/entities/try", this::findFailing);
  }

  private CompletionStage<HttpResponse> findFailing(Call call) {
    Body body = Body.of(call, "type", "after");
    String type = body.text("type");
    Optional<String> after = body.optionalText("after");
    ShardingAdmin admin = store.admin();
    return JobRoutes.begun(
        call,
        jobs.start(
            "find-failing",
            type,
            progress -> admin.findFailing(type, after, progress),
            it -> expiring(new FindingsView(it.tried(), it.failing(), it.next().orElse(null)))));
  }

  private CompletionStage<HttpResponse> plan(Call call) {
    Body body = Body.of(call, FIELDS.toArray(String[]::new));
    Mend mend = mendIn(body);
    List<String> ids = body.texts("ids");
    ShardingAdmin admin = store.admin();
    return JobRoutes.begun(
        call,
        jobs.start(
            "plan-mend",
            body.text("type"),
            progress -> admin.planMend(mend, ids, progress),
            this::expiring));
  }

  private CompletionStage<HttpResponse> mend(Call call) {
    Body body =
        Body.of(
            call,
            Stream.concat(FIELDS.stream(), Stream.of("versions", "evenIfWritten"))
                .toArray(String[]::new));
    Mend mend = body.flag("evenIfWritten") ? mendIn(body).evenIfWritten() : mendIn(body);
    List<String> ids = body.texts("ids");
    List<String> versions = body.texts("versions");
    if (ids.size() != versions.size()) {
      return Problem.badRequest(
              "Give one of \"versions\" for each of \"ids\", as the plan has them.")
          .toStage();
    }
    Map<String, String> byId = new HashMap<>();
    IntStream.range(0, ids.size()).forEach(at -> byId.put(ids.get(at), versions.get(at)));
    ShardingAdmin admin = store.admin();
    return JobRoutes.begun(
        call,
        jobs.start(
            "mend",
            body.text("type"),
            progress -> admin.mend(mend, byId, progress),
            this::expiring));
  }

  private Mend mendIn(Body body) {
    String type = body.text("type");
    List<Mend> asked = new ArrayList<>();
    body.time("dropSnapshotsSince").ifPresent(since -> asked.add(Mend.dropSnapshots(type, since)));
    body.time("before")
        .ifPresent(
            time -> asked.add(Mend.fromBackup(type, locations.require(body.text("source")), time)));
    body.optionalText("backup")
        .ifPresent(
            id -> asked.add(Mend.fromBackup(type, locations.require(body.text("source")), id)));
    body.count("toEvent").ifPresent(number -> asked.add(Mend.toEvent(type, number)));
    if (body.flag("undo")) {
      asked.add(Mend.undo(type));
    }
    if (asked.size() != 1 || (body.has("source") && !body.has("before") && !body.has("backup"))) {
      throw Problem.badRequest(
              "Give one of: \"dropSnapshotsSince\"; \"toEvent\"; \"source\" with \"before\" or"
                  + " \"backup\"; \"undo\".")
          .raised();
    }
    Mend chosen = body.flag("keepTimers") ? asked.get(0).keepingTimers() : asked.get(0);
    Mend mend =
        body.flag("trustUnencrypted") && body.has("source") ? chosen.trustingUnencrypted() : chosen;
    try {
      return body.optionalText("takenBack").map(mend::withTakenBack).orElse(mend);
    } catch (IllegalArgumentException e) {
      throw Problem.badRequest("In \"takenBack\", " + e.getMessage() + ".").raised();
    }
  }

  /** Jackson shows the content of the reference. */
  private Object expiring(Object result) {
    AtomicReference<Object> shown = new AtomicReference<>(result);
    system
        .scheduler()
        .scheduleOnce(
            RESULT_TIME, () -> shown.set(Map.of("expired", true)), system.executionContext());
    return shown;
  }
}

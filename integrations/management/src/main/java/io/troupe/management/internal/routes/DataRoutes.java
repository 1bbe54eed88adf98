package io.troupe.management.internal.routes;

import io.troupe.management.internal.jobs.Jobs;
import io.troupe.management.internal.security.Locations;
import io.troupe.management.spi.Call;
import io.troupe.management.spi.Problem;
import io.troupe.management.spi.Router;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Backup;
import io.troupe.sharding.Progress;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.spi.JobSummary;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Starts the jobs that move users' data between the store and files, or erase it. */
public final class DataRoutes {
  private final Store store;
  private final Jobs jobs;
  private final Locations locations;

  record BackupView(
      String id,
      boolean full,
      String time,
      int shards,
      long records,
      long bytes,
      List<String> warnings) {
    static BackupView of(Backup it, List<String> warnings) {
      return new BackupView(
          it.id(),
          it.isFull(),
          it.time().toString(),
          it.shards(),
          it.records(),
          it.bytes(),
          List.copyOf(warnings));
    }
  }

  public DataRoutes(Store store, Jobs jobs, Locations locations) {
    this.store = store;
    this.jobs = jobs;
    this.locations = locations;
  }

  public void addTo(Router router) {
    // Takes `{target, full?}`. Starts a job with the result `{id, full, time, shards, records,
    // bytes, warnings[]}`.
    router.post("/troupe/backup", this::backup);
    // Takes `{source, backup?, before?}`: `backup` is an id, and
    // `before` a time such as `2030-01-31T10:00:00Z`. Starts a job with the result of a backup.
    router.post("/troupe/restore", this::restore);
    // Takes `{target, type?, id?, persistenceId?, prefix?, tables?}`. Starts a job with the result
    // `{ids, events, snapshots,
    // states, refused{id: why}, sends, timers, keys, warnings[]}`, or for tables `{events, states,
    // gaps, warnings[]}`.
    router.post("/troupe/export", this::export);
    // Takes `{source, pauseCalls?, allowCalls?}`. Starts a job with the result of an export.
    router.post("/troupe/import", this::importFile);
    // Takes `{type, id, persistenceIds?[]}`. Starts a job with the result `{away[]}`: the nodes
    // that erase when they return. See docs/operate/erasure.md.
    router.post("/troupe/erase", this::erase);
  }

  private CompletionStage<HttpResponse> backup(Call call) {
    Body body = Body.of(call, "target", "full");
    URI target = locations.require(body.text("target"));
    boolean isFull = body.flag("full");
    ShardingAdmin admin = store.admin();
    return JobRoutes.begun(
        call,
        jobs.start(
            "backup",
            target.toString(),
            progress -> admin.backup(target, isFull, progress),
            backup -> BackupView.of(backup, List.of())));
  }

  private CompletionStage<HttpResponse> restore(Call call) {
    Body body = Body.of(call, "source", "backup", "before");
    URI source = locations.require(body.text("source"));
    Optional<String> id = body.optionalText("backup");
    Optional<Instant> before = body.time("before");
    if (id.isPresent() && before.isPresent()) {
      return Problem.badRequest("Give either \"backup\" or \"before\".").toStage();
    }
    ShardingAdmin admin = store.admin();
    List<String> warnings = new CopyOnWriteArrayList<>();
    return JobRoutes.begun(
        call,
        jobs.start(
            "restore",
            source.toString(),
            shown -> {
              Consumer<Progress> progress = shown.andThen(now -> addWarning(now, warnings));
              if (id.isPresent()) {
                return admin.restore(source, id.get(), progress);
              }
              return before.isPresent()
                  ? admin.restore(source, before.get(), progress)
                  : admin.restore(source, progress);
            },
            backup -> BackupView.of(backup, warnings)));
  }

  private static void addWarning(Progress now, List<String> warnings) {
    if (now.step().startsWith(JobSummary.WARNING)) {
      warnings.add(now.step().substring(JobSummary.WARNING.length()));
    }
  }

  private CompletionStage<HttpResponse> export(Call call) {
    Body body = Body.of(call, "target", "type", "id", "persistenceId", "prefix", "tables");
    Path file = file(body.text("target"));
    Optional<String> prefix = body.optionalText("prefix");
    Optional<String> whole = body.optionalText("persistenceId");
    if (body.optionalText("id").isPresent() && body.optionalText("type").isEmpty()) {
      return Problem.badRequest("An \"id\" needs its \"type\".").toStage();
    } else if (Stream.of(body.optionalText("type"), whole, prefix)
            .filter(Optional::isPresent)
            .count()
        > 1) {
      return Problem.badRequest("Give only one of \"type\", \"persistenceId\" and \"prefix\".")
          .toStage();
    }
    Optional<String> type = whole.isPresent() ? Optional.of("") : body.optionalText("type");
    Optional<String> id = whole.or(() -> body.optionalText("id"));
    ShardingAdmin admin = store.admin();
    if (body.flag("tables")) {
      return startCopy(
          call,
          "export",
          file.toString(),
          progress -> {
            if (type.isEmpty()) {
              return admin.exportTablesByPrefix(file, prefix.orElse(""), progress);
            }
            return id.isEmpty()
                ? admin.exportTables(file, type.get(), progress)
                : admin.exportTables(file, type.get(), id.get(), progress);
          });
    }
    return startCopy(
        call,
        "export",
        file.toString(),
        progress -> {
          if (type.isEmpty()) {
            return admin.exportByPrefix(file, prefix.orElse(""), progress);
          }
          return id.isEmpty()
              ? admin.export(file, type.get(), progress)
              : admin.export(file, type.get(), id.get(), progress);
        });
  }

  private CompletionStage<HttpResponse> importFile(Call call) {
    Body body = Body.of(call, "source", "pauseCalls", "allowCalls");
    Path file = file(body.text("source"));
    if (body.flag("pauseCalls") && body.flag("allowCalls")) {
      return Problem.badRequest("Give either \"pauseCalls\" or \"allowCalls\".").toStage();
    }
    ShardingAdmin admin = importerFor(body);
    return startCopy(call, "import", file.toString(), progress -> admin.importFrom(file, progress));
  }

  private ShardingAdmin importerFor(Body body) {
    if (body.flag("pauseCalls")) {
      return store.admin().pausingCalls();
    }
    return body.flag("allowCalls") ? store.admin().allowingCalls() : store.admin();
  }

  /** The job outlives the data, so its subject leaves the id out. */
  private CompletionStage<HttpResponse> erase(Call call) {
    Body body = Body.of(call, "type", "id", "persistenceIds");
    String type = body.text("type");
    String id = body.text("id");
    Optional<List<String>> persistenceIds = body.optionalTexts("persistenceIds");
    ShardingAdmin admin = store.admin();
    return JobRoutes.begun(
        call,
        jobs.start(
            "erase",
            type,
            progress ->
                persistenceIds.isPresent()
                    ? admin.erase(type, id, persistenceIds.get(), progress)
                    : admin.erase(type, id, progress),
            away -> Map.of("away", GroupView.names(away))));
  }

  private <T> CompletionStage<HttpResponse> startCopy(
      Call call,
      String kind,
      String subject,
      Function<Consumer<Progress>, CompletionStage<AdminResult<T>>> work) {
    return JobRoutes.begun(call, jobs.start(kind, subject, work, copied -> copied));
  }

  private Path file(String text) {
    URI uri = locations.require(text);
    if (!uri.getScheme().equals("file")) {
      throw Problem.badRequest(text + " is not a file: give a path on the node.").raised();
    }
    return Path.of(uri);
  }
}

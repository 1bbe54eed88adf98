package io.troupe.management.internal.routes;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.troupe.actors.spi.Stages;
import io.troupe.management.spi.Access;
import io.troupe.management.spi.Call;
import io.troupe.management.spi.Json;
import io.troupe.management.spi.Problem;
import io.troupe.management.spi.Router;
import io.troupe.sharding.EntityPage;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.spi.EntityReader;
import io.troupe.sharding.spi.StoredViews;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** Lists the views, their rows, and the entities of a type. Leaves an entity out of a view. */
public final class ViewRoutes {

  /** With so many values of the largest size, an answer is still one that the command takes. */
  private static final int MAX_ROWS = 250;

  private static final int MAX_IDS = 1_000;

  private static final Problem NO_VIEW =
      new Problem(
          404, "No such view", "No shard keeps a view with this name: /troupe/views lists them.");

  private final ActorSystem<?> system;
  private final Store store;
  private final DataReads reads;
  private final EntityReports reports;

  record Summary(
      String name,
      List<String> types,
      long rows,
      boolean ready,
      long done,
      long total,
      @Nullable String failure,
      long leftOut,
      List<String> leftOutIds,
      boolean stale) {}

  record LeftOut(String view, String persistenceId) {}

  record Summaries(List<Summary> views) {}

  /**
   * @param hint why there is no row, if the prefix has another kind than the view's keys
   */
  record Rows(
      List<RowView> rows,
      @Nullable String next,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String hint,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<EntitySummaries.Summary> entities) {}

  private record Read(
      StoredViews.RowPage page, @Nullable String hint, List<EntitySummaries.Summary> entities) {}

  record Ids(List<String> ids, @Nullable String next) {}

  record MendedEntity(String id, @Nullable MendView mend) {}

  record MendedEntities(List<MendedEntity> entities, @Nullable String next) {}

  public ViewRoutes(ActorSystem<?> system, Store store, DataReads reads, EntityReports reports) {
    this.system = system;
    this.store = store;
    this.reads = reads;
    this.reports = reports;
  }

  public void addTo(Router router) {
    // Answers `{views[{name, types[], rows, ready, done, total, failure, leftOut,
    // leftOutIds[], stale}]}`. See docs/build/views.md.
    router.get("/troupe/views", Access.WATCH, this::list);
    // Takes `?view=V&prefix=P&order=ascending&limit=20&after=C`. Answers `{rows[{key[],
    // persistenceId, payload}], next}`, at most 250 rows; 503 while the view is being built.
    // `key-begins`, `key-from` and `key-to` choose a [range of keys](#ranges-of-keys).
    // `summaries=true` adds `entities[]`, with the [summary](#summaries) of each entity of the
    // page.
    router.get("/troupe/views/rows", Access.DATA, this::rows);
    // Takes `{view, type, id}`. Answers `{view, persistenceId}`, once the view no longer waits for
    // that entity; 409 if it did not wait for it.
    router.post("/troupe/views/leave-out", this::leaveOut);
    // Takes `?type=T&prefix=P&limit=100&after=C`. Answers `{ids[], next}`: the entities of a type
    // whose ids begin with the prefix, in order. With `prefix` and without `type`, it lists whole
    // persistence ids of any form.
    router.get("/troupe/entities", Access.DATA, this::entities);
    // Takes `?type=T&limit=100&after=C`. Answers `{entities[{id, mend}], next}`: the entities of a
    // type that were repaired, in order, each with the `mend` of its [place](#entities).
    router.get("/troupe/entities/mended", Access.DATA, this::mended);
  }

  private <T> CompletionStage<HttpResponse> read(
      String source,
      Function<StoredViews, CompletionStage<T>> read,
      Function<T, HttpResponse> answer) {
    store.placed();
    return reads.runOnViews(source, read, answer);
  }

  private CompletionStage<HttpResponse> list(Call call) {
    return read(
        "The views",
        StoredViews::list,
        all ->
            Json.ok(
                new Summaries(
                    all.stream()
                        .map(it ->
                            new Summary(
                                it.name(),
                                it.types(),
                                it.rows(),
                                it.isReady(),
                                it.done(),
                                it.total(),
                                it.failure()
                                    .map(why -> call.mayReadData() ? why : Call.HIDDEN)
                                    .orElse(null),
                                it.leftOut(),
                                call.mayReadData() ? it.leftOutIds() : List.of(),
                                it.isStale()))
                        .toList())));
  }

  private CompletionStage<HttpResponse> leaveOut(Call call) {
    Body body = Body.of(call, "view", "type", "id");
    String view = body.text("view");
    String type = body.text("type");
    String id = body.text("id");
    return store
        .admin()
        .leaveOutOfView(view, type, id)
        .thenApply(result ->
            result.match(
                done -> Json.ok(new LeftOut(view, type + "|" + id)),
                refused -> new Problem(409, "Nothing changed", refused.message()).toResponse(),
                unknown -> new Problem(504, "Outcome unknown", unknown.message()).toResponse()));
  }

  private CompletionStage<HttpResponse> rows(Call call) {
    PayloadViews payloads = reads.payloadsFor(call);
    String view = Parameters.required(call, "view");
    int limit = (int) call.number("limit", 1, MAX_ROWS, 20);
    String order = call.parameter("order").orElse("ascending");
    if (!List.of("ascending", "descending").contains(order)) {
      throw Problem.badRequest("order is invalid: give ascending or descending.").raised();
    }
    boolean wantsSummaries = Parameters.flag(call, "summaries");
    ViewKey prefix = Parameters.key(call, "prefix");
    StoredViews.TypedRange range =
        new StoredViews.TypedRange(
            call.parameter("key-begins").orElse(""),
            textsOf(Parameters.key(call, "key-from")),
            textsOf(Parameters.key(call, "key-to")));
    return read(
        "The view",
        views ->
            views
                .rows(
                    view, prefix, range, order.equals("descending"), limit, call.parameter("after"))
                .thenCompose(
                    page -> withHint(views, view, prefix, page.orElseThrow(NO_VIEW::raised)))
                .thenCompose(it ->
                    wantsSummaries ? withSummaries(it) : CompletableFuture.completedStage(it)),
        it ->
            Json.ok(
                new Rows(
                    RowView.of(it.page().rows(), payloads),
                    it.page().next().orElse(null),
                    it.hint(),
                    it.entities())));
  }

  private CompletionStage<Read> withSummaries(Read read) {
    return new EntitySummaries(system, reports)
        .of(read.page().rows().stream().map(StoredViews.Row::persistenceId).distinct().toList())
        .thenApply(all -> new Read(read.page(), read.hint(), all));
  }

  private static List<String> textsOf(ViewKey key) {
    return key.parts().stream().map(String::valueOf).toList();
  }

  /** Callers rely on an empty page for a prefix of the wrong kind, so that is no error. */
  private static CompletionStage<Read> withHint(
      StoredViews views, String view, ViewKey prefix, StoredViews.RowPage page) {
    if (!page.rows().isEmpty() || prefix.parts().isEmpty()) {
      return CompletableFuture.completedStage(new Read(page, null, List.of()));
    }
    return views
        .checkKinds(view, prefix)
        .handle((fits, failure) ->
            new Read(
                page,
                failure != null && Stages.causeOf(failure) instanceof IllegalArgumentException wrong
                    ? wrong.getMessage()
                    : null,
                List.of()));
  }

  private CompletionStage<HttpResponse> entities(Call call) {
    EntityQuery query = EntityQuery.of(call, (int) call.number("limit", 1, MAX_IDS, 100));
    return read(
        "The entities",
        query::read,
        page -> Json.ok(new Ids(page.ids(), page.next().orElse(null))));
  }

  private CompletionStage<HttpResponse> mended(Call call) {
    String type = Parameters.required(call, "type");
    int limit = (int) call.number("limit", 1, MAX_IDS, 100);
    return read(
        "The entities",
        views ->
            views
                .mended(type, limit, call.parameter("after"))
                .thenCompose(page -> withMarks(type, page)),
        Json::ok);
  }

  /** Reads one mark after the other, as a shard sends a whole state with each. */
  private CompletionStage<MendedEntities> withMarks(String type, EntityPage page) {
    List<MendedEntity> entities = new ArrayList<>();
    CompletionStage<?> all = CompletableFuture.completedStage(true);
    for (String id : page.ids()) {
      EntityReader reader =
          EntityReader.of(system, type + "|" + id).orElseThrow(DataReads.NOT_OPEN::raised);
      all =
          all.thenCompose(before -> reader.mended())
              .thenAccept(
                  mark -> entities.add(new MendedEntity(id, MendView.of(mark).orElse(null))));
    }
    return all.thenApply(read -> new MendedEntities(entities, page.next().orElse(null)));
  }
}

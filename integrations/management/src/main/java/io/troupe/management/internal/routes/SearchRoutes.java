package io.troupe.management.internal.routes;

import io.troupe.actors.spi.Stages;
import io.troupe.management.internal.routes.EntitySummaries.Summary;
import io.troupe.management.spi.Access;
import io.troupe.management.spi.Call;
import io.troupe.management.spi.Json;
import io.troupe.management.spi.Router;
import io.troupe.sharding.spi.StoreMetrics;
import io.troupe.sharding.spi.StoredViews;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** Finds entities by their ids and by the keys of views, and says how each one is doing. */
public final class SearchRoutes {
  /** The most matches of all ids, and of each view. */
  private static final int MAX_MATCHES = 20;

  private static final int MAX_TYPES = 100;
  private static final int MAX_VIEWS = 25;
  private static final int MAX_SUMMARIES = 100;

  /** Longer than a failover, and well below the time that the dashboard waits for an answer. */
  private static final Duration SHARD_PATIENCE = Duration.ofSeconds(5);

  private final ActorSystem<?> system;
  private final Store store;
  private final DataReads reads;
  private final EntityReports reports;

  record Summaries(List<Summary> entities, @Nullable String next) {}

  record Match(RowView row, Summary entity) {}

  record ViewMatches(String name, List<Match> matches, boolean more, @Nullable String problem) {}

  record Found(
      List<Summary> entities,
      boolean more,
      List<String> types,
      List<ViewMatches> views,
      List<Integer> silentShards) {}

  /** Has one id more than is shown, if there are more. So have {@link Rows}. */
  private record Ids(List<String> types, List<String> ids) {}

  private record Rows(String view, List<StoredViews.Row> rows, @Nullable String problem) {}

  private record Results(
      Ids ids, List<Rows> views, List<Summary> summaries, List<Integer> silentShards) {}

  public SearchRoutes(ActorSystem<?> system, Store store, DataReads reads, EntityReports reports) {
    this.system = system;
    this.store = store;
    this.reads = reads;
    this.reports = reports;
  }

  public void addTo(Router router) {
    // Takes `?prefix=P`. Answers `{entities[], more, types[], views[{name, matches[{row, entity}],
    // more, problem}], silentShards[]}`: up to 20 [entities](#summaries) whose persistence ids, or
    // whose ids in one
    // of the `types`, begin with the prefix; and up to 20 rows of each view whose keys do.
    // `problem` says why a view was not searched. The `silentShards` have not answered within 5 s,
    // and their matches are missing.
    router.get("/troupe/search", Access.DATA, this::search);
    // Takes `?type=T&prefix=P&limit=50&after=C`, as `/troupe/entities` does. Answers `{entities[],
    // next}` with up to 100 [summaries](#summaries).
    router.get("/troupe/entities/summaries", Access.DATA, this::summaries);
  }

  private CompletionStage<HttpResponse> summaries(Call call) {
    EntityQuery query = EntityQuery.of(call, (int) call.number("limit", 1, MAX_SUMMARIES, 50));
    store.placed();
    return reads.runOnViews(
        "The entities",
        views ->
            query
                .read(views)
                .thenCompose(page ->
                    new EntitySummaries(system, reports)
                        .of(query.persistenceIdsIn(page))
                        .thenApply(all -> new Summaries(all, page.next().orElse(null)))),
        Json::ok);
  }

  private CompletionStage<HttpResponse> search(Call call) {
    PayloadViews payloads = reads.payloadsFor(call);
    String text = Parameters.required(call, "prefix");
    store.placed();
    return reads.runOnViews(
        "The store",
        all ->
            all.ofAnsweringShards(SHARD_PATIENCE)
                .thenCompose(views -> views.list().thenCompose(kept -> search(views, kept, text))),
        results -> Json.ok(found(results, payloads)));
  }

  private CompletionStage<Results> search(
      StoredViews views, List<StoredViews.Summary> kept, String text) {
    CompletionStage<List<Rows>> rows =
        FewAtOnce.map(kept, view -> rowsOf(views, view, kept.indexOf(view), text));
    return types(views, kept)
        .thenCompose(types -> idsOf(views, types, text))
        .thenCompose(ids -> rows.thenCompose(all -> withSummaries(ids, all, views.silentShards())));
  }

  /** The shards may miss a type among very many ids without one, so other sources add theirs. */
  private CompletionStage<List<String>> types(StoredViews views, List<StoredViews.Summary> kept) {
    return views
        .types()
        .thenApply(stored ->
            Stream.of(
                    kept.stream().flatMap(it -> it.types().stream()),
                    StoreMetrics.get(system).read().entities().keySet().stream(),
                    stored.stream())
                .flatMap(it -> it)
                .distinct()
                .limit(MAX_TYPES)
                .sorted()
                .toList());
  }

  private static CompletionStage<Ids> idsOf(StoredViews views, List<String> types, String text) {
    Comparator<String> wholeMatchesFirst =
        Comparator.comparing(
            id -> !id.equals(text) && !id.substring(id.indexOf('|') + 1).equals(text));
    return FewAtOnce.map(
            Stream.concat(
                    types.stream().map(it -> query(Optional.of(it), text)),
                    Stream.of(query(Optional.empty(), text)))
                .toList(),
            query -> query.read(views).thenApply(query::persistenceIdsIn))
        .thenApply(all ->
            new Ids(
                types,
                all.stream().flatMap(List::stream).distinct().sorted(wholeMatchesFirst).toList()));
  }

  private static EntityQuery query(Optional<String> type, String prefix) {
    return new EntityQuery(type, prefix, MAX_MATCHES + 1, Optional.empty());
  }

  /** A view that cannot be searched spoils no other result. */
  private static CompletionStage<Rows> rowsOf(
      StoredViews views, StoredViews.Summary view, int index, String text) {
    if (!view.isReady() || index >= MAX_VIEWS) {
      String why =
          view.isReady() ? "a search reads only " + MAX_VIEWS + " views" : "it is being built";
      return CompletableFuture.completedStage(new Rows(view.name(), List.of(), why));
    }
    return views
        .find(view, text, MAX_MATCHES + 1)
        .thenApply(rows -> new Rows(view.name(), rows, null))
        .exceptionally(failure ->
            new Rows(view.name(), List.of(), String.valueOf(Stages.causeOf(failure).getMessage())));
  }

  private CompletionStage<Results> withSummaries(
      Ids ids, List<Rows> views, List<Integer> silentShards) {
    Stream<String> ofRows =
        views.stream().flatMap(it -> shown(it.rows())).map(StoredViews.Row::persistenceId);
    return new EntitySummaries(system, reports)
        .of(Stream.concat(shown(ids.ids()), ofRows).distinct().toList())
        .thenApply(summaries -> new Results(ids, views, summaries, silentShards));
  }

  private static <T> Stream<T> shown(List<T> matches) {
    return matches.stream().limit(MAX_MATCHES);
  }

  private static Found found(Results results, PayloadViews payloads) {
    Map<String, Summary> byId =
        results.summaries().stream().collect(Collectors.toMap(Summary::persistenceId, it -> it));
    Function<String, Summary> summaryOf = id -> Objects.requireNonNull(byId.get(id));
    return new Found(
        shown(results.ids().ids()).map(summaryOf).toList(),
        results.ids().ids().size() > MAX_MATCHES,
        results.ids().types(),
        results.views().stream()
            .map(it ->
                new ViewMatches(
                    it.view(),
                    RowView.of(shown(it.rows()).toList(), payloads).stream()
                        .map(row -> new Match(row, summaryOf.apply(row.persistenceId())))
                        .toList(),
                    it.rows().size() > MAX_MATCHES,
                    it.problem()))
            .toList(),
        results.silentShards());
  }
}

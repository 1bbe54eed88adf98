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
import java.util.Set;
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

  record ViewMatches(
      String name,
      List<Match> matches,
      boolean more,
      List<String> beginnings,
      @Nullable String problem) {}

  record Found(
      List<Summary> entities,
      boolean more,
      List<String> types,
      List<ViewMatches> views,
      List<Integer> silentShards,
      boolean complete) {}

  /** Has one id more than is shown, if there are more. So have {@link Rows}. */
  private record Ids(List<String> types, List<String> ids, boolean isComplete) {}

  private record Rows(
      String view, StoredViews.Found<StoredViews.Row> found, @Nullable String problem) {
    static Rows notSearched(String view, String why) {
      return new Rows(view, new StoredViews.Found<>(List.of(), List.of(), true), why);
    }
  }

  private record Results(
      Ids ids, List<Rows> views, FailingIds failing, List<Integer> silentShards) {
    Stream<String> shownIds() {
      Stream<StoredViews.Row> rows = views.stream().flatMap(it -> shown(it.found().items()));
      return Stream.concat(shown(ids.ids()), rows.map(StoredViews.Row::persistenceId)).distinct();
    }

    /** A failure that was missed matters only if some matches are not shown. */
    boolean isComplete() {
      boolean showsAll =
          !hasMore(ids.ids()) && views.stream().noneMatch(it -> hasMore(it.found().items()));
      return ids.isComplete()
          && views.stream().allMatch(it -> it.found().isComplete())
          && (showsAll || failing.isComplete());
    }
  }

  public SearchRoutes(ActorSystem<?> system, Store store, DataReads reads, EntityReports reports) {
    this.system = system;
    this.store = store;
    this.reads = reads;
    this.reports = reports;
  }

  public void addTo(Router router) {
    // Takes `?prefix=P`. Answers `{entities[], more, types[], views[{name, matches[{row, entity}],
    // more, beginnings[], problem}], silentShards[], complete}`: up to 20 [entities](#summaries)
    // whose persistence ids, or whose ids in one of the `types`, begin with the prefix; and up to
    // 20 rows of each view whose keys do. Case and spaces do not count, and failing entities come
    // first. `beginnings` has the prefix as the keys spell it. `problem` says why a view was not
    // searched. The `silentShards` have not answered within 5 s, and their matches are missing.
    // `complete` is false if a limit may have kept a spelling or a failing entity out.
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
    EntitySummaries summaries = new EntitySummaries(system, reports);
    return reads.run(
        "The store",
        DataReads.NO_SHARD,
        () ->
            reads
                .onViews(all -> search(all, text, summaries))
                .thenCompose(results ->
                    summaries
                        .of(results.shownIds().toList())
                        .thenApply(all -> Map.entry(results, all))),
        it -> Json.ok(found(it.getKey(), it.getValue(), payloads)));
  }

  private CompletionStage<Results> search(StoredViews all, String text, EntitySummaries summaries) {
    CompletionStage<FailingIds> failing = FailingIds.read(system, summaries);
    return all.ofAnsweringShards(SHARD_PATIENCE)
        .thenCompose(views ->
            views
                .list()
                .thenCompose(kept -> failing.thenCompose(it -> search(views, kept, text, it))));
  }

  private CompletionStage<Results> search(
      StoredViews views, List<StoredViews.Summary> kept, String text, FailingIds failing) {
    Set<String> first = failing.persistenceIds();
    return types(views, kept)
        .thenCompose(types -> idsOf(views, types, text, first))
        .thenCombine(
            FewAtOnce.map(kept, view -> rowsOf(views, view, kept.indexOf(view), text, first)),
            (ids, rows) -> new Results(ids, rows, failing, views.silentShards()));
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

  private static CompletionStage<Ids> idsOf(
      StoredViews views, List<String> types, String text, Set<String> first) {
    Comparator<String> order =
        Comparator.comparing((String id) -> !first.contains(id))
            .thenComparing(
                id -> !isWhole(id, text) && !isWhole(id.substring(id.indexOf('|') + 1), text));
    return FewAtOnce.map(
            Stream.concat(types.stream().map(Optional::of), Stream.of(Optional.<String>empty()))
                .toList(),
            type -> views.findIds(type, text, MAX_MATCHES + 1, first))
        .thenApply(all ->
            new Ids(
                types,
                all.stream().flatMap(it -> it.items().stream()).distinct().sorted(order).toList(),
                all.stream().allMatch(StoredViews.Found::isComplete)));
  }

  private static boolean isWhole(String id, String text) {
    return id.replace(" ", "").equalsIgnoreCase(text.strip().replace(" ", ""));
  }

  /** A view that cannot be searched spoils no other result. */
  private static CompletionStage<Rows> rowsOf(
      StoredViews views, StoredViews.Summary view, int index, String text, Set<String> first) {
    if (!view.isReady() || index >= MAX_VIEWS) {
      String why =
          view.isReady() ? "a search reads only " + MAX_VIEWS + " views" : "it is being built";
      return CompletableFuture.completedStage(Rows.notSearched(view.name(), why));
    }
    return views
        .find(view, text, MAX_MATCHES + 1, first)
        .thenApply(found -> new Rows(view.name(), found, null))
        .exceptionally(failure ->
            Rows.notSearched(view.name(), String.valueOf(Stages.causeOf(failure).getMessage())));
  }

  private static <T> Stream<T> shown(List<T> matches) {
    return matches.stream().limit(MAX_MATCHES);
  }

  private static boolean hasMore(List<?> matches) {
    return matches.size() > MAX_MATCHES;
  }

  /** A summary may show a failure that {@link FailingIds} has missed, so this sorts once more. */
  private static Found found(Results results, List<Summary> summaries, PayloadViews payloads) {
    Map<String, Summary> byId =
        summaries.stream().collect(Collectors.toMap(Summary::persistenceId, it -> it));
    Function<String, Summary> summaryOf = id -> Objects.requireNonNull(byId.get(id));
    Comparator<Summary> failingFirst = Comparator.comparing(it -> !it.fails());
    return new Found(
        shown(results.ids().ids()).map(summaryOf).sorted(failingFirst).toList(),
        hasMore(results.ids().ids()),
        results.ids().types(),
        results.views().stream()
            .map(it ->
                new ViewMatches(
                    it.view(),
                    RowView.of(shown(it.found().items()).toList(), payloads).stream()
                        .map(row -> new Match(row, summaryOf.apply(row.persistenceId())))
                        .sorted(Comparator.comparing(Match::entity, failingFirst))
                        .toList(),
                    hasMore(it.found().items()),
                    it.found().beginnings(),
                    it.problem()))
            .toList(),
        results.silentShards(),
        results.isComplete());
  }
}

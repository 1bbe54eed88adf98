package io.troupe.sharding.internal.entity.views;

import io.troupe.actors.spi.Stages;
import io.troupe.persistence.JournalException;
import io.troupe.sharding.EntityPage;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.base.Backoff;
import io.troupe.sharding.internal.base.OwnStates;
import io.troupe.sharding.internal.base.ShardingDispatcher;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.base.ViewKeys;
import io.troupe.sharding.internal.base.ViewLimits;
import io.troupe.sharding.internal.node.ShardAccess;
import io.troupe.sharding.internal.node.plugins.journal.Names;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.views.KeptView;
import io.troupe.sharding.internal.proto.views.KeptViews;
import io.troupe.sharding.internal.proto.views.KeyedValue;
import io.troupe.sharding.internal.proto.views.Listing;
import io.troupe.sharding.internal.proto.views.ReadEntities;
import io.troupe.sharding.internal.proto.views.ReadKeptViews;
import io.troupe.sharding.internal.proto.views.ReadOutdated;
import io.troupe.sharding.internal.shard.client.Shard;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import troupe.shaded.protobuf.ByteString;

/**
 * Reads views and lists of entities from all shards. Stages may end on a thread of consensus.
 * Thread-safe.
 */
public final class ViewReads {
  /** A read waits for a view that lacks no more entities than these, and for so long. */
  private static final int FEW_ENTITIES = 1_000;

  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final Duration BETWEEN_TRIES = Duration.ofMillis(50);
  private static final Duration BETWEEN_REPORTS = Duration.ofSeconds(1);

  /** A build that has a failure, and has got no further in so many reports, has failed. */
  private static final int REPORTS_WITHOUT_PROGRESS = 10;

  private static final ViewKeys.Range ALL = ViewKeys.prefix(List.of());
  private static final PageRequest NO_ROWS =
      new PageRequest(new ViewKeys.Range(ALL.from(), ALL.from()), false, 1, Optional.empty());

  private final ShardAccess access;
  private final Steps steps;
  private final Executor usersCode;
  private final List<Integer> silentShards;

  public ViewReads(ActorSystem<?> system, ShardAccess access) {
    this(
        access,
        Steps.of(system),
        system.dispatchers().lookup(ShardingDispatcher.USERS_CODE),
        List.of());
  }

  private ViewReads(
      ShardAccess access, Steps steps, Executor usersCode, List<Integer> silentShards) {
    this.access = access;
    this.steps = steps;
    this.usersCode = usersCode;
    this.silentShards = silentShards;
  }

  /** Returns reads that leave out the shards that do not answer in time. Fails if none answers. */
  public CompletionStage<ViewReads> ofAnsweringShards(Duration patience) {
    return shards()
        .thenCompose(shards -> silentAmong(shards, patience))
        .thenApply(silent -> new ViewReads(access, steps, usersCode, silent));
  }

  private CompletionStage<List<Integer>> silentAmong(List<Shard> shards, Duration patience) {
    Set<Integer> answered = ConcurrentHashMap.newKeySet();
    AtomicBoolean isOver = new AtomicBoolean();
    CompletionStage<?> all =
        Stages.all(
            shards.stream()
                .map(it ->
                    it.answers(isOver::get)
                        .handle((page, failure) -> failure == null && answered.add(it.number()))));
    return steps
        .atMost(patience, all)
        .thenApply(ended -> {
          isOver.set(true);
          List<Integer> silent =
              shards.stream().map(Shard::number).filter(it -> !answered.contains(it)).toList();
          if (silent.size() == shards.size()) {
            throw new JournalException.Unavailable(
                "no shard has answered within " + patience.toSeconds() + " s");
          }
          return silent;
        });
  }

  /** Returns the numbers of the shards that these reads leave out. */
  public List<Integer> silentShards() {
    return silentShards;
  }

  private CompletionStage<List<Shard>> shards() {
    return access
        .openInTime(steps)
        .thenApply(open ->
            silentShards.isEmpty()
                ? open.all()
                : open.all().stream().filter(it -> !silentShards.contains(it.number())).toList());
  }

  /** Reads a page of a view, from the given types and from all others that the shards name. */
  public CompletionStage<MergedRows> rows(
      String view, Collection<String> types, PageRequest request) {
    return whenOpen(
        view,
        types,
        shards -> PageAttempt.read(shards, view, types, request, access.viewBatches(), steps));
  }

  /** Counts the rows that {@link #rows} would give on all pages from this one. */
  public CompletionStage<Long> count(String view, Collection<String> types, PageRequest request) {
    return whenOpen(
        view, types, shards -> PageAttempt.count(shards, view, types, request.rest(), steps));
  }

  /**
   * @param attempt gives empty if the view is being built
   */
  private <T> CompletionStage<T> whenOpen(
      String view,
      Collection<String> types,
      Function<List<Shard>, CompletionStage<Optional<T>>> attempt) {
    access.pace().noteCall();
    return shards()
        .thenCompose(shards -> repeat(view, types, () -> attempt.apply(shards), steps.nowNanos()));
  }

  private <T> CompletionStage<T> repeat(
      String view,
      Collection<String> types,
      Supplier<CompletionStage<Optional<T>>> attempt,
      long startNanos) {
    return attempt
        .get()
        .thenCompose(result ->
            result.isPresent()
                ? CompletableFuture.completedStage(result.get())
                : waitOrFail(view, types, startNanos)
                    .thenCompose(waited -> repeat(view, types, attempt, startNanos)));
  }

  private CompletionStage<?> waitOrFail(String view, Collection<String> types, long startNanos) {
    return state(view, types)
        .thenCompose(state -> {
          if (state.total() - state.done() > FEW_ENTITIES
              || state.failure().isPresent()
              || steps.nowNanos() - startNanos > PATIENCE.toNanos()) {
            throw state.notReady(view);
          }
          return steps.pause(BETWEEN_TRIES);
        });
  }

  /**
   * Reads a page of the ids of a type's entities.
   *
   * @throws IllegalArgumentException if the type, the limit or the cursor is invalid
   */
  public CompletionStage<EntityPage> entities(String type, int limit, Optional<String> after) {
    return entities(type, "", /* onlyMended= */ false, limit, after);
  }

  /** Does the same for the ids with a prefix, and if need be only for mended entities. */
  public CompletionStage<EntityPage> entities(
      String type, String prefix, boolean onlyMended, int limit, Optional<String> after) {
    return list(
        ReadEntities.newBuilder()
            .setType(Names.require("entity type", type))
            .setOnlyMended(onlyMended)
            .build(),
        Cursors.ofEntities(type),
        prefix,
        limit,
        after);
  }

  /** Does the same for whole persistence ids, without Troupe's own. */
  public CompletionStage<EntityPage> persistenceIds(
      String prefix, int limit, Optional<String> after) {
    return list(
        ReadEntities.newBuilder().setOfAnyType(true).build(),
        Cursors.ofPersistenceIds(),
        prefix,
        limit,
        after);
  }

  /** Returns the first id of a type, or else the first persistence id, that is not below a text. */
  CompletionStage<Optional<String>> firstId(Optional<String> type, String from) {
    ReadEntities which =
        ReadEntities.newBuilder().setType(type.orElse("")).setOfAnyType(type.isEmpty()).build();
    ViewKeys.Range range = new ViewKeys.Range(ByteString.copyFromUtf8(from), ALL.until());
    return ids(which, ByteString.EMPTY, new PageRequest(range, false, 1, Optional.empty()))
        .thenApply(page -> page.rows().stream().findFirst().map(it -> it.getKey().toStringUtf8()));
  }

  /** Returns the types that the shards find among their persistence ids. */
  public CompletionStage<List<String>> types() {
    ReadEntities which = ReadEntities.newBuilder().setOnlyTypes(true).build();
    return shards()
        .thenCompose(shards ->
            Stages.all(
                shards.stream().map(it -> it.readRows(Query.newBuilder().setEntities(which)))))
        .thenApply(replies ->
            replies.stream()
                .flatMap(it -> it.getListing().getRowsList().stream())
                .map(it -> it.getKey().toStringUtf8())
                .filter(type -> !OwnStates.includeType(type))
                .distinct()
                .toList());
  }

  private CompletionStage<EntityPage> list(
      ReadEntities which, Cursors cursors, String prefix, int limit, Optional<String> after) {
    ByteString start = ByteString.copyFromUtf8(Names.require("prefix", prefix));
    PageRequest request =
        new PageRequest(
            new ViewKeys.Range(start, ALL.until()), false, limit, after.map(cursors::decode));
    return ids(which, start, request)
        .thenApply(page ->
            new EntityPage(
                page.rows().stream().map(row -> row.getKey().toStringUtf8()).toList(),
                page.next().map(cursors::encode)));
  }

  private CompletionStage<MergedRows> ids(
      ReadEntities which, ByteString prefix, PageRequest request) {
    return shards()
        .thenCompose(shards ->
            MergedPage.read(
                shards.stream().map(shard -> entitiesOf(shard, which, prefix)).toList(),
                request,
                steps));
  }

  private static MergedPage.Part entitiesOf(Shard shard, ReadEntities which, ByteString prefix) {
    return (range, limit) ->
        shard
            .readRows(
                Query.newBuilder()
                    .setEntities(which.toBuilder().setFrom(range.from()).setLimit(limit)))
            .thenApply(reply -> within(prefix, which.getOfAnyType(), reply.getListing()));
  }

  /** A shard lists from an id on, and knows no end. */
  private static Listing within(ByteString prefix, boolean areIdsWhole, Listing all) {
    Listing.Builder part = all.toBuilder().clearRows();
    all.getRowsList().stream()
        .filter(row -> row.getKey().startsWith(prefix))
        .filter(row -> !(areIdsWhole && OwnStates.include(row.getKey().toStringUtf8())))
        .forEach(part::addRows);
    return (all.getCompleteTo().startsWith(prefix) ? part : part.clearCompleteTo()).build();
  }

  /** Returns the views that each shard keeps. */
  public CompletionStage<List<KeptViews>> kept() {
    return shards()
        .thenCompose(shards -> {
          List<CompletableFuture<KeptViews>> answers =
              shards.stream().map(shard -> keptBy(shard).toCompletableFuture()).toList();
          return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
              .thenApply(all -> answers.stream().map(CompletableFuture::join).toList());
        });
  }

  public static CompletionStage<KeptViews> keptBy(Shard shard) {
    return shard
        .readRows(Query.newBuilder().setKeptViews(ReadKeptViews.getDefaultInstance()))
        .thenApply(Reply::getKeptViews);
  }

  /**
   * Returns some of the entities that are left out of a view, from the shards that have built it.
   *
   * @param kept the result of {@link #kept}
   */
  public CompletionStage<List<String>> leftOut(List<KeptViews> kept, String view, int limit) {
    return shards()
        .thenCompose(shards -> {
          List<CompletionStage<List<String>>> parts = new ArrayList<>();
          for (int at = 0; at < shards.size(); at++) {
            for (KeptView part : kept.get(at).getViewsList()) {
              if (part.getName().equals(view)
                  && !part.getIsDropped()
                  && part.getLeftOut() > 0
                  && parts.size() < limit) {
                parts.add(leftOut(shards.get(at), part, limit));
              }
            }
          }
          return Stages.all(parts.stream());
        })
        .thenApply(parts -> parts.stream().flatMap(List::stream).sorted().limit(limit).toList());
  }

  private static CompletionStage<List<String>> leftOut(Shard shard, KeptView view, int limit) {
    return marked(shard, view, ByteString.EMPTY, limit)
        .thenApply(marked ->
            marked.getRowsList().stream()
                .filter(KeyedValue::getIsLeftOut)
                .map(it -> ViewLimits.shortened(view.getType() + "|" + it.getKey().toStringUtf8()))
                .toList());
  }

  /** Lists the ids of the entities that are marked in a view, from one on. */
  public static CompletionStage<Listing> marked(
      Shard shard, KeptView view, ByteString from, int limit) {
    ReadOutdated.Builder which =
        ReadOutdated.newBuilder().setNumber(view.getNumber()).setFrom(from).setLimit(limit);
    return shard.readRows(Query.newBuilder().setOutdated(which)).thenApply(Reply::getListing);
  }

  private CompletionStage<ViewState> state(String view, Collection<String> types) {
    return kept().thenCompose(kept -> state(kept, view, types));
  }

  /** Returns the progress of the view that {@link #rows} would read. */
  public CompletionStage<ViewState> state(
      List<KeptViews> kept, String view, Collection<String> types) {
    return shards()
        .thenCompose(shards -> {
          Set<String> all = new TreeSet<>(types);
          all.addAll(ViewState.typesByView(kept).getOrDefault(view, Set.of()));
          ViewState state = ViewState.of(kept, view, all);
          // Only a read shows whether the shards that lack a type have entities of it.
          return state.isListed() || state.done() < state.total()
              ? CompletableFuture.completedStage(state)
              : PageAttempt.read(shards, view, all, NO_ROWS, access.viewBatches(), steps)
                  .thenApply(page -> page.isPresent() ? state.listed() : state);
        });
  }

  /** Completes when a view of some types is ready, and fails if its build is stuck at a failure. */
  public CompletionStage<Done> whenReady(
      String view, Collection<String> types, Consumer<Progress> progress) {
    Watch watch = new Watch(view, progress);
    return access
        .open()
        .thenCompose(
            _ -> steps.repeat(() -> state(view, types).thenComposeAsync(watch::goesOn, usersCode)))
        .thenApply(ended -> Done.getInstance());
  }

  /** Follows one build for {@link #whenReady}. */
  private final class Watch {
    private final String view;
    private final Consumer<Progress> progress;
    private Duration pause = BETWEEN_TRIES;
    private long done;
    private int stuckReports;

    private Watch(String view, Consumer<Progress> progress) {
      this.view = view;
      this.progress = progress;
    }

    private CompletionStage<Boolean> goesOn(ViewState state) {
      if (state.isReady()) {
        return CompletableFuture.completedStage(false);
      }
      stuckReports = state.failure().isPresent() && state.done() == done ? stuckReports + 1 : 0;
      done = state.done();
      if (stuckReports == REPORTS_WITHOUT_PROGRESS) {
        throw state.notReady(view);
      }
      progress.accept(new Progress("entities", state.done(), state.total()));
      pause = new Backoff(BETWEEN_TRIES, BETWEEN_REPORTS).after(pause);
      return steps.pause(pause);
    }
  }
}

package io.troupe.sharding.spi;

import io.troupe.actors.spi.Stages;
import io.troupe.sharding.EntityPage;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.internal.base.ViewKeys;
import io.troupe.sharding.internal.entity.views.Cursors;
import io.troupe.sharding.internal.entity.views.IdSearch;
import io.troupe.sharding.internal.entity.views.KeySearch;
import io.troupe.sharding.internal.entity.views.Matches;
import io.troupe.sharding.internal.entity.views.PageRequest;
import io.troupe.sharding.internal.entity.views.Spellings;
import io.troupe.sharding.internal.entity.views.ViewReads;
import io.troupe.sharding.internal.entity.views.ViewState;
import io.troupe.sharding.internal.node.ShardAccess;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.proto.views.KeptViews;
import io.troupe.sharding.internal.proto.views.KeyedValue;
import io.troupe.sharding.spi.EntityReader.Stored;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Shows operators the views and the entities that the shards have, also on a node that has started
 * no type. Stages fail as those of {@code Views} do, and complete on internal threads. Thread-safe.
 */
public final class StoredViews {
  /**
   * One view in all shards.
   *
   * @param name with {@code @} and the version, unless that is 1
   * @param types that have rows in it
   * @param done the entities whose rows were made in the present build, of {@code total}
   * @param failure names an entity whose rows cannot be made, and says why
   * @param leftOut the entities that the view is read without; they count as done
   * @param leftOutIds the persistence ids of up to 20 of those, once the view is ready
   * @param isStale whether some rows may be those of a former function, and are to be made again
   */
  public record Summary(
      String name,
      List<String> types,
      long rows,
      boolean isReady,
      long done,
      long total,
      Optional<String> failure,
      long leftOut,
      List<String> leftOutIds,
      boolean isStale) {
    /** Makes the summary of a view that leaves no entity out. */
    public Summary(
        String name,
        List<String> types,
        long rows,
        boolean isReady,
        long done,
        long total,
        Optional<String> failure) {
      this(name, types, rows, isReady, done, total, failure, 0, List.of(), false);
    }
  }

  /** A row, whose value is deserialized only if it is wanted. */
  public record Row(List<Object> key, String persistenceId, Stored value) {}

  /** Some rows, and the cursor of the next ones. */
  public record RowPage(List<Row> rows, Optional<String> next) {}

  /**
   * A range of keys as a person types it. Each text is read as a number, a time or a text, as the
   * view's keys have it. The last text of a key is a beginning: {@code an} stands for {@code anna}
   * too, and {@code 2030-01} for a month in UTC.
   *
   * @param beginning of the first part; empty for any
   * @param from the parts of the lowest key; none for no limit
   * @param to the parts of the highest key, which is included
   */
  public record TypedRange(String beginning, List<String> from, List<String> to) {
    public static final TypedRange ALL = new TypedRange("", List.of(), List.of());

    public TypedRange {
      from = List.copyOf(from);
      to = List.copyOf(to);
    }
  }

  /**
   * The result of a search.
   *
   * @param beginnings the typed text, as the ids or keys spell it
   * @param isComplete false if a limit has ended the search for spellings or for preferred entities
   */
  public record Found<T>(List<T> items, List<String> beginnings, boolean isComplete) {}

  private static final int MAX_LEFT_OUT_IDS = 20;

  private final ViewReads reads;
  private final PayloadCodec codec;

  private StoredViews(ViewReads reads, PayloadCodec codec) {
    this.reads = reads;
    this.codec = codec;
  }

  /**
   * Returns the views of a node; empty while it does not know the shards, and until a restore is
   * complete.
   */
  public static Optional<StoredViews> ofOpenStore(ActorSystem<?> system) {
    ShardAccess access = StoreNode.get(system).shards();
    return Optional.ofNullable(access.open().toCompletableFuture().getNow(null))
        .map(_ ->
            new StoredViews(
                new ViewReads(system, access), new PayloadCodec(system.classicSystem())));
  }

  /**
   * Returns views without the shards that do not answer in time. Show {@link #silentShards} with
   * each of their results. The stage fails if no shard answers.
   */
  public CompletionStage<StoredViews> ofAnsweringShards(Duration patience) {
    return reads.ofAnsweringShards(patience).thenApply(some -> new StoredViews(some, codec));
  }

  /** Returns the numbers of the shards whose rows and entities are missing here, in order. */
  public List<Integer> silentShards() {
    return reads.silentShards();
  }

  /** Returns the views that any shard keeps, by name. */
  public CompletionStage<List<Summary>> list() {
    return reads
        .kept()
        .thenCompose(kept ->
            Stages.all(
                ViewState.typesByView(kept).entrySet().stream()
                    .map(view -> summary(kept, view.getKey(), view.getValue()))));
  }

  private CompletionStage<Summary> summary(
      List<KeptViews> kept, String name, Collection<String> types) {
    return reads
        .state(kept, name, types)
        .thenCombine(
            reads.leftOut(kept, name, MAX_LEFT_OUT_IDS),
            (state, ids) -> summary(name, types, state, ids));
  }

  private static Summary summary(
      String name, Collection<String> types, ViewState state, List<String> leftOutIds) {
    return new Summary(
        name,
        List.copyOf(types),
        state.rows(),
        state.isReady(),
        state.done(),
        state.total(),
        state.failure(),
        state.leftOut(),
        leftOutIds,
        state.isStale());
  }

  /** Adds up what some shards keep of views, whose types are given by their names. */
  static List<Summary> summaries(
      List<KeptViews> shards, Map<String, ? extends Collection<String>> types) {
    List<Summary> all = new ArrayList<>();
    types.forEach(
        (name, its) -> all.add(summary(name, its, ViewState.of(shards, name, its), List.of())));
    return all;
  }

  /**
   * Reads the rows whose keys begin with some parts. The result is empty if no shard keeps the
   * view.
   *
   * @throws IllegalArgumentException if the limit or the cursor is invalid
   */
  public CompletionStage<Optional<RowPage>> rows(
      String view, ViewKey prefix, boolean isDescending, int limit, Optional<String> after) {
    return rows(view, prefix, TypedRange.ALL, isDescending, limit, after);
  }

  /**
   * Does the same for the rows that are also in a range. The stage fails with an {@link
   * IllegalArgumentException} if the view's keys are of another kind than a text of the range.
   */
  public CompletionStage<Optional<RowPage>> rows(
      String view,
      ViewKey prefix,
      TypedRange range,
      boolean isDescending,
      int limit,
      Optional<String> after) {
    PageRequest request =
        new PageRequest(
            ViewKeys.prefix(prefix.parts()),
            isDescending,
            limit,
            after.map(Cursors.ofView(view)::decode));
    return named(view)
        .thenCompose(found ->
            found.isEmpty()
                ? CompletableFuture.completedStage(Optional.<RowPage>empty())
                : rows(found.get(), range, request).thenApply(Optional::of));
  }

  private CompletionStage<Optional<Summary>> named(String view) {
    return list().thenApply(all -> all.stream().filter(it -> it.name().equals(view)).findAny());
  }

  private CompletionStage<RowPage> rows(Summary view, TypedRange range, PageRequest request) {
    List<String> beginning = range.beginning().isEmpty() ? List.of() : List.of(range.beginning());
    return Stages.all(
            Stream.of(range.from(), range.to(), beginning).map(keysOf(view)::beginningWith))
        .thenApply(
            all -> new ViewKeys.Range(all.get(0).from(), all.get(1).until()).within(all.get(2)))
        .thenCompose(typed -> reads.rows(view.name(), view.types(), request.within(typed)))
        .thenApply(page ->
            new RowPage(
                page.rows().stream().map(this::row).toList(),
                page.next().map(Cursors.ofView(view.name())::encode)));
  }

  /**
   * Returns up to {@code limit} rows whose keys begin with a text, as in a {@link TypedRange}, but
   * whatever their case and spaces. Rows whose first part is the whole text come first, in
   * descending order.
   *
   * @param first persistence ids whose rows come before all others
   * @throws IllegalArgumentException if the text has only spaces
   */
  public CompletionStage<Found<Row>> find(Summary view, String text, int limit, Set<String> first) {
    return keysOf(view)
        .find(new Spellings(text), limit, first)
        .thenApply(matches -> found(matches, this::row));
  }

  /**
   * Does the same for the ids of a type, or without a type for whole persistence ids. The result
   * has persistence ids.
   */
  public CompletionStage<Found<String>> findIds(
      Optional<String> type, String text, int limit, Set<String> first) {
    return new IdSearch(reads, type)
        .find(new Spellings(text), limit, first)
        .thenApply(matches -> found(matches, id -> id));
  }

  private static <S, T> Found<T> found(Matches<S> matches, Function<S, T> item) {
    return new Found<>(
        matches.items().stream().map(item).toList(), matches.beginnings(), matches.isComplete());
  }

  /**
   * Fails with an {@link IllegalArgumentException} if a view has only keys with other kinds of
   * parts than this prefix.
   */
  public CompletionStage<?> checkKinds(String view, ViewKey prefix) {
    return named(view)
        .thenCompose(found ->
            Stages.all(
                found.stream()
                    .map(it -> keysOf(it).checkKinds(prefix.parts()).thenApply(fits -> true))));
  }

  private KeySearch keysOf(Summary view) {
    return new KeySearch(reads, view.name(), view.types());
  }

  private Row row(KeyedValue row) {
    ViewKeys.Position position = ViewKeys.decode(row.getKey());
    return new Row(
        position.key(),
        position.persistenceId(),
        EntityReader.stored(0, 0, List.of(), row.getValue(), codec));
  }

  /** Lists the entities of a type, and throws, as {@code Views} does. */
  public CompletionStage<EntityPage> entities(String type, int limit, Optional<String> after) {
    return reads.entities(type, limit, after);
  }

  /** Does the same for the ids that begin with a text. */
  public CompletionStage<EntityPage> entities(
      String type, String prefix, int limit, Optional<String> after) {
    return reads.entities(type, prefix, /* onlyMended= */ false, limit, after);
  }

  /** Lists whole persistence ids by their beginning, also those that are not {@code TYPE|id}. */
  public CompletionStage<EntityPage> persistenceIds(
      String prefix, int limit, Optional<String> after) {
    return reads.persistenceIds(prefix, limit, after);
  }

  /**
   * Returns types that have stored entities, at a cost that does not grow with their entities. The
   * list may lack a type among hundreds.
   */
  public CompletionStage<List<String>> types() {
    return reads.types();
  }

  /**
   * Does the same as {@link #entities(String, int, Optional)} for the entities that were repaired.
   */
  public CompletionStage<EntityPage> mended(String type, int limit, Optional<String> after) {
    return reads.entities(type, "", /* onlyMended= */ true, limit, after);
  }
}

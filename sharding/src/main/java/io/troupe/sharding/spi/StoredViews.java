package io.troupe.sharding.spi;

import io.troupe.actors.spi.Feature;
import io.troupe.actors.spi.Stages;
import io.troupe.sharding.EntityPage;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.internal.common.ViewKeys;
import io.troupe.sharding.internal.entity.views.Cursors;
import io.troupe.sharding.internal.entity.views.PageRequest;
import io.troupe.sharding.internal.entity.views.ViewReads;
import io.troupe.sharding.internal.entity.views.ViewState;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.proto.views.KeptViews;
import io.troupe.sharding.internal.proto.views.KeyedValue;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.spi.EntityReader.Stored;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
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
      List<String> leftOutIds) {
    /** Makes the summary of a view that leaves no entity out. */
    public Summary(
        String name,
        List<String> types,
        long rows,
        boolean isReady,
        long done,
        long total,
        Optional<String> failure) {
      this(name, types, rows, isReady, done, total, failure, 0, List.of());
    }
  }

  /** A row, whose value is deserialized only if it is wanted. */
  public record Row(List<Object> key, String persistenceId, Stored value) {}

  /** Some rows, and the cursor of the next ones. */
  public record RowPage(List<Row> rows, Optional<String> next) {}

  private static final int MAX_LEFT_OUT_IDS = 20;

  private final ViewReads reads;
  private final PayloadCodec codec;
  private final int level;

  private StoredViews(ActorSystem<?> system, int level) {
    this.level = level;
    this.reads = new ViewReads(system, StoreNode.get(system).shards());
    this.codec = new PayloadCodec(system.classicSystem());
  }

  /**
   * Returns the views of a node; empty while it does not know the shards, and until a restore is
   * complete.
   *
   * @throws IllegalStateException if the store is below compatibility level 3
   */
  public static Optional<StoredViews> ofOpenStore(ActorSystem<?> system) {
    Shards shards = StoreNode.get(system).shards().open().toCompletableFuture().getNow(null);
    if (shards != null && !shards.all().get(0).supports(Feature.VIEWS)) {
      throw new IllegalStateException(Feature.VIEWS.refusal("views and lists of entities need"));
    }
    return shards == null
        ? Optional.empty()
        : Optional.of(new StoredViews(system, shards.all().get(0).level()));
  }

  /** Returns the views that any shard keeps, by name. */
  public CompletionStage<List<Summary>> list() {
    return reads
        .kept()
        .thenCompose(
            kept ->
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
        leftOutIds);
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
    Cursors cursors = Cursors.ofView(view);
    PageRequest request =
        new PageRequest(
            ViewKeys.prefix(prefix.parts()), isDescending, limit, after.map(cursors::decode));
    return list()
        .thenApply(all -> all.stream().filter(it -> it.name().equals(view)).findAny())
        .thenCompose(
            found ->
                found.isEmpty()
                    ? CompletableFuture.completedStage(Optional.<RowPage>empty())
                    : reads
                        .rows(view, found.get().types(), request)
                        .thenApply(
                            page ->
                                Optional.of(
                                    new RowPage(
                                        page.rows().stream().map(this::row).toList(),
                                        page.next().map(cursors::encode)))));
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

  /**
   * Does the same for whole persistence ids, also those that are not {@code TYPE|id}.
   *
   * @throws IllegalStateException if the store is below compatibility level 7
   */
  public CompletionStage<EntityPage> persistenceIds(
      String prefix, int limit, Optional<String> after) {
    if (!Feature.LISTED_PERSISTENCE_IDS.isIn(level)) {
      throw new IllegalStateException(
          Feature.LISTED_PERSISTENCE_IDS.refusal("a list of persistence ids without a type needs"));
    }
    return reads.persistenceIds(prefix, limit, after);
  }

  /**
   * Returns types that have stored entities, at a cost that does not grow with their entities. The
   * list may lack a type among hundreds, and is empty below compatibility level 7.
   */
  public CompletionStage<List<String>> types() {
    return Feature.LISTED_PERSISTENCE_IDS.isIn(level)
        ? reads.types()
        : CompletableFuture.completedStage(List.of());
  }

  /**
   * Does the same as {@link #entities(String, int, Optional)} for the entities that were mended.
   *
   * @throws IllegalStateException if the store is below compatibility level 5
   */
  public CompletionStage<EntityPage> mended(String type, int limit, Optional<String> after) {
    if (!Feature.MENDED_LIST.isIn(level)) {
      throw new IllegalStateException(
          Feature.MENDED_LIST.refusal("the list of mended entities needs"));
    }
    return reads.entities(type, "", /* onlyMended= */ true, limit, after);
  }
}

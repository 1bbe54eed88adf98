package io.troupe.sharding;

import static java.util.Objects.requireNonNull;

import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.base.ViewKeys;
import io.troupe.sharding.internal.base.ViewLimits;
import io.troupe.sharding.internal.base.pekko.JavaAndScala;
import io.troupe.sharding.internal.entity.Regions;
import io.troupe.sharding.internal.entity.views.Cursors;
import io.troupe.sharding.internal.entity.views.MergedRows;
import io.troupe.sharding.internal.entity.views.NodeViews;
import io.troupe.sharding.internal.entity.views.ViewNames;
import io.troupe.sharding.internal.node.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.node.plugins.journal.Plugins;
import io.troupe.sharding.internal.proto.views.KeyedValue;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Reads {@link View}s, and lists the entities of a type.
 *
 * <p>A page reflects every write that was acknowledged before the call. It is not one moment of all
 * shards, and a row whose key changes between two pages may be missed or seen twice. Each page asks
 * all shards, and fails if one has had no majority, or the store has been closed, for {@code
 * troupe.sharding.hold-timeout}. Results complete on threads that may be blocked. Thread-safe.
 */
public final class Views {

  private final NodeViews views;
  private final Plugins plugins;
  private final PayloadCodec codec;

  private Views(ActorSystem<?> system) {
    this.views = Regions.get(system).views();
    this.plugins = Plugins.get(system.classicSystem());
    this.codec = new PayloadCodec(system.classicSystem());
  }

  /** Returns the views of {@code system}, and starts this node's shards if need be. */
  public static Views get(ActorSystem<?> system) {
    requireNonNull(system, "system");
    return new Views(system);
  }

  /**
   * Reads a page, from all types that this node or the leader of a shard has started with the view.
   * While the view is being built, the read waits if little is left to do, and otherwise fails with
   * {@link ViewNotReadyException}.
   *
   * @throws IllegalStateException if this node has started no type with the view
   * @throws IllegalArgumentException if the view was declared with another class of values
   */
  public <V> CompletionStage<ViewPage<V>> read(ViewQuery<V> query) {
    requireNonNull(query, "query");
    View<V> view = query.view();
    return plugins
        .forCaller(views.reads().rows(ViewNames.of(view), views.typesOf(view), query.request()))
        .thenApply(page -> decode(view, page));
  }

  private <V> ViewPage<V> decode(View<V> view, MergedRows page) {
    return new ViewPage<>(
        page.rows().stream().map(row -> decode(view, row)).toList(),
        page.next().map(Cursors.ofView(ViewNames.of(view))::encode));
  }

  private <V> ViewRow<V> decode(View<V> view, KeyedValue row) {
    ViewKeys.Position position = ViewKeys.decode(row.getKey());
    String[] entity = position.persistenceId().split("\\|", 2);
    Object value;
    try {
      value = view.valueClass().cast(codec.deserialize(row.getValue()));
    } catch (Exception e) { // serializers throw checked exceptions, too
      throw new IllegalStateException(
          ("the row of %s in the view %s is not readable as %s: if its class has changed, give the"
                  + " view a new version")
              .formatted(
                  Printable.of(position.persistenceId()),
                  ViewNames.of(view),
                  view.valueClass().getName()),
          e);
    }
    return new ViewRow<>(
        new ViewKey(position.key()), entity[0], entity[1], view.valueClass().cast(value));
  }

  /**
   * Counts the rows that {@link #stream} would give, without reading their values. The shards go
   * over these rows in small steps, so the time grows with the result. A row whose key changes
   * meanwhile may be missed, or be counted twice. Otherwise as {@link #read}.
   */
  public CompletionStage<Long> count(ViewQuery<?> query) {
    requireNonNull(query, "query");
    View<?> view = query.view();
    return plugins.forCaller(
        views.reads().count(ViewNames.of(view), views.typesOf(view), query.request()));
  }

  /** Reads all rows of a query, page by page as they are wanted. Otherwise as {@link #read}. */
  public <V> Source<ViewRow<V>, NotUsed> stream(ViewQuery<V> query) {
    requireNonNull(query, "query");
    views.typesOf(query.view());
    return pages(cursor -> read(cursor.map(query::after).orElse(query)), ViewPage::next)
        .mapConcat(ViewPage::rows);
  }

  /**
   * Completes when a view can be read, however long it takes to build. Fails with {@link
   * ViewNotReadyException} if only entities are left whose rows cannot be made. Throws as {@link
   * #read} does.
   *
   * @param progress gets a report about once per second while the view is being built
   */
  public CompletionStage<Done> whenReady(View<?> view, Consumer<Progress> progress) {
    requireNonNull(view, "view");
    requireNonNull(progress, "progress");
    return plugins.forCaller(
        views.reads().whenReady(ViewNames.of(view), views.typesOf(view), progress));
  }

  /**
   * Lists the entities of a type in the order of their ids' code points. These are the persistence
   * ids {@code TYPE|id} that have had an event, or have a durable state. The type needs no view,
   * and need not be started on this node.
   *
   * @param limit the size of the page
   * @param after the {@link EntityPage#next} of the page before; empty for the first page
   * @throws IllegalArgumentException unless the limit is from 1 to 1,000, and if the cursor is
   *     damaged or of another type
   */
  public CompletionStage<EntityPage> entities(
      EntityTypeKey<?> type, int limit, Optional<String> after) {
    requireNonNull(type, "type");
    requireNonNull(after, "after");
    return plugins.forCaller(views.reads().entities(type.name(), limit, after));
  }

  /** Does the same as {@link #entities(EntityTypeKey, int, Optional)}, for Pekko's Scala API. */
  public CompletionStage<EntityPage> entities(
      org.apache.pekko.cluster.sharding.typed.scaladsl.EntityTypeKey<?> type,
      int limit,
      Optional<String> after) {
    requireNonNull(type, "type");
    return entities(JavaAndScala.asJava(type), limit, after);
  }

  /**
   * Lists all {@link #entities(EntityTypeKey, int, Optional) entities} of a type, as they are
   * wanted.
   */
  public Source<String, NotUsed> entities(EntityTypeKey<?> type) {
    requireNonNull(type, "type");
    return pages(cursor -> entities(type, ViewLimits.MAX_PAGE, cursor), EntityPage::next)
        .mapConcat(EntityPage::ids);
  }

  /** Does the same as {@link #entities(EntityTypeKey)}, for Pekko's Scala API. */
  public Source<String, NotUsed> entities(
      org.apache.pekko.cluster.sharding.typed.scaladsl.EntityTypeKey<?> type) {
    requireNonNull(type, "type");
    return entities(JavaAndScala.asJava(type));
  }

  private record Place(Optional<String> cursor, boolean isEnd) {}

  private static <P> Source<P, NotUsed> pages(
      Function<Optional<String>, CompletionStage<P>> read, Function<P, Optional<String>> nextOf) {
    return Source.unfoldAsync(
        new Place(Optional.empty(), false),
        place ->
            place.isEnd()
                ? CompletableFuture.completedStage(Optional.<Pair<Place, P>>empty())
                : read.apply(place.cursor())
                    .thenApply(page -> {
                      Optional<String> next = nextOf.apply(page);
                      return Optional.of(Pair.create(new Place(next, next.isEmpty()), page));
                    }));
  }
}

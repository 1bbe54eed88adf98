package io.troupe.sharding.views;

import static io.troupe.rig.Jobs.done;
import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.actors.spi.Stages;
import io.troupe.rig.NodeSettings;
import io.troupe.rig.Rig;
import io.troupe.rig.Shared;
import io.troupe.rig.samples.Note;
import io.troupe.rig.samples.Note.Write;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.EntityPage;
import io.troupe.sharding.FileSearch;
import io.troupe.sharding.Progress;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.ViewNotReadyException;
import io.troupe.sharding.ViewPage;
import io.troupe.sharding.ViewQuery;
import io.troupe.sharding.ViewRow;
import io.troupe.sharding.Views;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.spi.StoredViews;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Views and lists as an application uses them, on one node with several shards. */
@Tag("ci")
class ViewsTest {

  static final Consumer<Progress> UNSEEN = progress -> {};

  private ActorSystem<?> node;
  private Views views;

  @BeforeEach
  void borrow(@Shared Rig cluster) {
    node = cluster.system();
    views = Views.get(node);
  }

  /** A row for each word, with the length of the text. */
  private static void words(String text, View.Rows<Integer> rows) {
    for (String word : text.split(" ", -1)) {
      rows.put(ViewKey.of(word), text.length());
    }
  }

  /** The types whose names end with "State" have durable states. "Counted" counts. */
  static EntityTypeKey<Write> start(
      ActorSystem<?> on, String name, UnaryOperator<DurableEffects<Write, Void, Object>> views) {
    EntityTypeKey<Write> type = EntityTypeKey.create(Write.class, name);
    ReplicatedSharding.get(on)
        .init(
            Entity.of(
                type,
                it -> {
                  PersistenceId id = PersistenceId.of(name, it.getEntityId());
                  if (name.equals("Counted")) {
                    return Note.counting(id);
                  }
                  return name.endsWith("State") ? Note.withState(id) : Note.withEvents(id);
                }),
            views.apply(DurableEffects.none(type)));
    return type;
  }

  static EntityTypeKey<Write> start(ActorSystem<?> on, String name, View<Integer> view) {
    return start(
        on, name, effects -> effects.view(view, (text, rows) -> words((String) text, rows)));
  }

  static CompletionStage<String> ask(
      ActorSystem<?> on, EntityTypeKey<Write> type, String id, String text) {
    return ReplicatedSharding.get(on)
        .entityRefOnce(type, id)
        .ask(replyTo -> new Write(text, replyTo), PATIENCE);
  }

  @Test
  void a_view_does_not_stop_an_entity_with_another_persistence_id(@TempDir Path directory) {
    try (Rig own = Rig.of(1, directory).start()) {
      EntityTypeKey<Write> type = EntityTypeKey.create(Write.class, "Dashed");
      ReplicatedSharding sharding = ReplicatedSharding.get(own.system());
      sharding.init(
          Entity.of(
              type, it -> Note.withEvents(PersistenceId.ofUniqueId("Dashed-" + it.getEntityId()))),
          DurableEffects.none(type)
              .view(View.of("dashed", Integer.class), (text, rows) -> words((String) text, rows)));

      assertThatThrownBy(() -> get(ask(own.system(), type, "anna", "a")))
          .hasStackTraceContaining("not TYPE|id");
      assertThat(
              get(
                  sharding
                      .entityRefFor(type, "anna")
                      .<String>ask(replyTo -> new Write("b", replyTo), PATIENCE)))
          .isEqualTo("b");
      assertThatThrownBy(() -> get(ask(own.system(), type, "anna", "c")))
          .hasStackTraceContaining("not TYPE|id");
      assertThat(StoreNode.get(own.system()).health().problems().now())
          .map(Finding::line)
          .anyMatch(it -> it.contains("the views of type Dashed"));
    }
  }

  private void write(EntityTypeKey<Write> type, String id, String text) {
    get(ask(node, type, id, text));
  }

  @Test
  void rows_are_counted_in_the_whole_view_and_in_its_parts() {
    View<Integer> view = View.of("counted-words", Integer.class);
    EntityTypeKey<Write> one = start(node, "CountedWords", view);
    EntityTypeKey<Write> other = start(node, "CountedWordsState", view);
    assertThat(get(views.count(view.all()))).isZero();
    String many = String.join(" ", IntStream.range(0, 999).mapToObj(n -> "w" + n).toList());
    IntStream.range(0, 15).forEach(id -> write(one, "id-" + id, many + " anna"));
    write(other, "a", "anna anton ben");

    assertThat(get(views.count(view.all().limit(1).descending()))).isEqualTo(15_003);
    assertThat(get(views.count(view.key(ViewKey.of("anna"))))).isEqualTo(16);
    assertThat(get(views.count(view.textPrefix(ViewKey.of("an"))))).isEqualTo(17);
    assertThat(get(views.count(view.range(ViewKey.of("anton"), ViewKey.of("w0"))))).isEqualTo(2);
    assertThat(get(views.count(view.range(ViewKey.of("b"), ViewKey.of("a"))))).isZero();
    String cursor = get(views.read(view.all())).next().orElseThrow();
    assertThat(get(views.count(view.all().after(cursor)))).isEqualTo(14_903);
  }

  static List<String> all(ActorSystem<?> on, ViewQuery<?> query) {
    return get(
        Views.get(on).stream(query)
            .map(row -> row.key().text(0) + ":" + row.entityId())
            .runWith(Sink.seq(), on));
  }

  static Throwable failureOf(CompletionStage<?> stage) {
    return Stages.causeOf(
        get(
            stage.handle(
                (value, failure) -> failure == null ? new AssertionError(value) : failure)));
  }

  @Test
  void the_example_of_the_manual_gives_the_newest_cart_first() {
    ActorSystem<?> system = node;
    Cart.init(system);
    for (int i = 1; i <= 3; i++) {
      Cart.State state = new Cart.State(i == 2 ? "bob" : "anna", Instant.ofEpochSecond(i), 10 * i);
      get(
          ReplicatedSharding.get(system)
              .entityRefFor(Cart.TYPE, "cart-" + i)
              .<Done>ask(replyTo -> new Cart.Fill(state, replyTo), PATIENCE));
    }

    ViewQuery<Integer> newestFirst =
        Cart.OF_CUSTOMER.prefix(ViewKey.of("anna")).descending().limit(20);
    CompletionStage<ViewPage<Integer>> page = Views.get(system).read(newestFirst);
    CompletionStage<EntityPage> first =
        Views.get(system).entities(Cart.TYPE, 100, Optional.empty());

    assertThat(get(page).rows()).map(ViewRow::value).containsExactly(30, 10);
    assertThat(get(first).ids()).containsExactly("cart-1", "cart-2", "cart-3");
  }

  @Test
  void a_page_reflects_each_acknowledged_write_of_all_types_with_the_view() {
    View<Integer> view = View.of("shared", int.class);
    EntityTypeKey<Write> events = start(node, "Shared", view);
    EntityTypeKey<Write> states = start(node, "SharedState", view);
    write(events, "1", "anna bob");
    write(states, "2", "anna");
    write(states, "3", "annabel");

    assertThat(get(views.read(view.key(ViewKey.of("anna")))))
        .isEqualTo(
            new ViewPage<>(
                List.of(
                    new ViewRow<>(ViewKey.of("anna"), "SharedState", "2", 4),
                    new ViewRow<>(ViewKey.of("anna"), "Shared", "1", 8)),
                Optional.empty()));
    write(events, "1", "bob carl");
    write(states, "2", "delete");
    assertThat(all(node, view.all())).containsExactly("annabel:3", "bob:1", "carl:1");
    assertThat(all(node, view.textPrefix(ViewKey.of("an")))).containsExactly("annabel:3");
    assertThat(all(node, view.range(ViewKey.of("b"), ViewKey.of("carl")))).containsExactly("bob:1");
    assertThat(all(node, view.from(ViewKey.of("bob")).descending()))
        .containsExactly("carl:1", "bob:1");
    assertThat(all(node, view.until(ViewKey.of("bob")))).containsExactly("annabel:3");
    assertThat(get(views.entities(states, 10, Optional.empty())).ids()).containsExactly("3");
  }

  @Test
  void two_versions_of_a_view_have_their_own_rows_and_classes() {
    View<Integer> old = View.of("versions", Integer.class);
    View<String> changed = View.of("versions", String.class).withVersion(2);
    EntityTypeKey<Write> type =
        start(
            node,
            "Versions",
            effects ->
                effects
                    .view(old, (text, rows) -> words((String) text, rows))
                    .view(changed, (text, rows) -> rows.put(ViewKey.of(text), "whole")));
    write(type, "1", "a b");

    assertThat(all(node, old.all())).containsExactly("a:1", "b:1");
    assertThat(all(node, changed.all())).containsExactly("a b:1");
  }

  @Test
  void pages_are_full_and_in_order_also_if_one_entity_has_most_rows() {
    View<Integer> view = View.of("paged", Integer.class);
    EntityTypeKey<Write> type = start(node, "Paged", view);
    List<String> many = IntStream.range(100, 300).mapToObj(i -> "m" + i).toList();
    List<String> ids = IntStream.range(10, 50).mapToObj(i -> "id" + i).toList();
    write(type, "many", String.join(" ", many));
    ids.stream().map(id -> ask(node, type, id, "a z")).toList().forEach(it -> get(it));
    List<String> expected = new ArrayList<>();
    ids.forEach(id -> expected.add("a:" + id));
    many.forEach(word -> expected.add(word + ":many"));
    ids.forEach(id -> expected.add("z:" + id));

    ViewPage<Integer> first = get(views.read(view.all().limit(140)));
    ViewPage<Integer> last =
        get(views.read(view.all().limit(140).after(first.next().orElseThrow())));
    assertThat(List.of(first.rows().size(), last.rows().size())).containsExactly(140, 140);
    assertThat(last.next()).isEmpty();
    assertThat(all(node, view.all().limit(33))).isEqualTo(expected);
    Collections.reverse(expected);
    assertThat(all(node, view.all().descending().limit(33))).isEqualTo(expected);

    EntityPage page = get(views.entities(type, 40, Optional.empty()));
    assertThat(page.ids()).isEqualTo(ids);
    assertThat(get(views.entities(type, 40, page.next())))
        .isEqualTo(new EntityPage(List.of("many"), Optional.empty()));
    assertThat(get(views.entities(type).runWith(Sink.seq(), node))).hasSize(41).isSorted();
  }

  @Test
  void bad_queries_and_declarations_are_refused_with_the_fix() {
    View<Integer> view = View.of("refusing", Integer.class);
    EntityTypeKey<Write> type = start(node, "Refusing", view);
    write(type, "1", "a b");
    String cursor = get(views.read(view.all().limit(1))).next().orElseThrow();

    for (String damaged :
        List.of(
            "",
            "<>",
            cursor.substring(1),
            cursor + "A",
            "A" + cursor.substring(1, 4) + "_" + cursor.substring(5))) {
      assertThatThrownBy(() -> view.all().after(damaged))
          .hasMessageContaining("is damaged, or is not of the view refusing");
    }
    assertThatThrownBy(() -> View.of("other", Integer.class).all().after(cursor))
        .hasMessageContaining("is not of the view other");
    assertThatThrownBy(() -> views.entities(type, 1, Optional.of(cursor)))
        .hasMessageContaining("is not of the entities of type Refusing");
    for (int limit : List.of(0, 1_000_000)) {
      assertThatThrownBy(() -> view.all().limit(limit)).hasMessageContaining("from 1 to 1000");
      assertThatThrownBy(() -> views.entities(type, limit, Optional.empty()))
          .hasMessageContaining("from 1 to 1000");
    }
    assertThatThrownBy(() -> ViewKey.of("x".repeat(1_022)))
        .hasMessageContaining("more than 1024 bytes");
    assertThatThrownBy(() -> ViewKey.of(1.5)).hasMessageContaining("is a java.lang.Double");
    assertThatThrownBy(() -> View.of("a b", String.class)).hasMessageContaining("invalid name");
    assertThatThrownBy(() -> views.read(View.of("unknown", String.class).all()))
        .hasMessageContaining("has started no type with the view unknown");
    assertThatThrownBy(() -> view.withVersion(0)).hasMessageContaining("give 1 or more");
    assertThatThrownBy(() -> view.withVersion(2).all().after(cursor))
        .hasMessageContaining("is not of the view refusing@2");
    assertThatThrownBy(() -> views.read(view.withVersion(2).all()))
        .hasMessageContaining("has started no type with the view refusing@2");
    assertThatThrownBy(() -> start(node, "Newer", view.withVersion(2)))
        .hasMessageContaining("in the versions [2], and the type Refusing in [1]");
    View<String> unlike = View.of("refusing", String.class);
    assertThatThrownBy(() -> views.read(unlike.all()))
        .hasMessageContaining("declares it with values of java.lang.Integer");
    assertThatThrownBy(
            () -> start(node, "Unlike", effects -> effects.view(unlike, (text, rows) -> {})))
        .hasMessageContaining("the type Refusing declares it with values of java.lang.Integer");
  }

  @Test
  void nothing_is_written_if_the_rows_cannot_be_made() {
    View<Object> view = View.of("failing", Object.class);
    EntityTypeKey<Write> type =
        start(
            node,
            "Failing",
            effects ->
                effects.view(
                    view,
                    (text, rows) -> {
                      switch ((String) text) {
                        case "throw" -> throw new ArithmeticException("planted");
                        case "large" -> rows.put(ViewKey.of(""), new byte[128 << 10]);
                        case "many" ->
                            IntStream.range(0, 1_001).forEach(i -> rows.put(ViewKey.of(i), i));
                        case "heavy" ->
                            IntStream.range(0, 20)
                                .forEach(i -> rows.put(ViewKey.of(i), new byte[8 << 10]));
                        case "unbound" -> rows.put(ViewKey.of(""), new Object());
                        default -> rows.put(ViewKey.of(text), text);
                      }
                    }));
    write(type, "1", "good");

    Map.of(
            "throw", "ArithmeticException: planted",
            "large", "more than 131072 bytes",
            "many", "more than 1000 rows",
            "heavy", "more than 131072 bytes",
            "unbound", "serialization-bindings")
        .forEach((text, why) ->
            assertThat(failureOf(ask(node, type, "1", text)))
                .hasMessageContainingAll("Failing|1", "the view failing", why));
    assertThat(get(ask(node, type, "1", ""))).isEqualTo("good");
    assertThat(all(node, view.all())).containsExactly("good:1");
  }

  @Test
  void one_value_may_take_all_the_room_of_its_entity() {
    View<String> view = View.of("documents", String.class);
    int times = (128 << 10) - 64;
    EntityTypeKey<Write> type =
        start(
            node,
            "Document",
            effects ->
                effects.view(
                    view,
                    (text, rows) -> rows.put(ViewKey.of(text), ((String) text).repeat(times))));
    List<String> texts = List.of("a", "b", "c", "d", "e", "f", "g", "h");
    texts.forEach(text -> write(type, text, text));

    assertThat(get(views.read(view.all())).rows())
        .map(row -> row.value().substring(times - 1))
        .isEqualTo(texts);
  }

  @Test
  void a_view_is_built_for_old_entities_and_dropped_when_it_is_no_longer_declared(
      @TempDir Path directory) {
    View<Integer> old = View.of("old", Integer.class);
    View<Integer> added = View.of("added", Integer.class);
    AtomicBoolean isBroken = new AtomicBoolean(true);
    try (Rig own = Rig.of(1, directory).start()) {
      ActorSystem<?> first = own.system("node-1");
      EntityTypeKey<Write> type = start(first, "Old", old);
      IntStream.range(0, 250)
          .mapToObj(i -> ask(first, type, "id" + i, "w" + i))
          .toList()
          .forEach(it -> get(it));
      List<String> expected = all(first, old.all());
      own.stop("node-1");

      ActorSystem<?> second = own.startUnready("node-1", "troupe.sharding.views.drop-after = 1s");
      start(
          second,
          "Old",
          effects ->
              effects.view(
                  added,
                  (text, rows) -> {
                    if (text.equals("w7") && isBroken.get()) {
                      throw new NoClassDefFoundError("planted");
                    }
                    words((String) text, rows);
                  }));
      untilAsserted(() ->
          assertThat(failureOf(Views.get(second).read(added.all())))
              .isInstanceOf(ViewNotReadyException.class)
              .hasMessageContainingAll("249 of 250 entities", "Old|id7", "planted"));
      isBroken.set(false);
      untilAsserted(() ->
          assertThat(get(StoredViews.ofOpenStore(second).orElseThrow().list()))
              .singleElement()
              .matches(it -> it.isReady() && it.rows() == 250));
      assertThat(all(second, added.all())).hasSize(250).isEqualTo(expected);
    }
  }

  @Test
  void a_view_follows_an_erasure_a_restore_into_other_shards_and_an_import(
      @TempDir Path directory) {
    View<Integer> view = View.of("moved", Integer.class);
    Consumer<ActorSystem<?>> types =
        on -> List.of("Moved", "MovedState").forEach(name -> start(on, name, view));
    URI backups = directory.resolve("backups").toUri();
    Path file = directory.resolve("export.jsonl");
    types.accept(node);
    EntityTypeKey<Write> events = EntityTypeKey.create(Write.class, "Moved");
    List.of("one", "two", "three", "four").forEach(text -> write(events, "a", text));
    write(events, "erased", "secret");
    write(EntityTypeKey.create(Write.class, "MovedState"), "b", "state");
    done(ShardingAdmin.get(node).erase("Moved", "erased", UNSEEN));
    assertThat(all(node, view.all())).containsExactly("four:a", "state:b");
    done(ShardingAdmin.get(node).backup(backups, true, UNSEEN));
    done(ShardingAdmin.get(node).export(file, UNSEEN));

    for (boolean restores : List.of(true, false)) {
      String settings =
          "troupe.sharding { shards = 2, bootstrap = %s }"
              .formatted(restores ? "command" : "automatic");
      try (Rig other =
          Rig.of(1, directory.resolve("new-" + restores))
              .settings(NodeSettings.NO_NETWORK + settings)
              .onStart(types)
              .startUnready()) {
        ActorSystem<?> on = other.system("node-1");
        if (restores) {
          done(ShardingAdmin.get(on).restore(backups, UNSEEN));
        } else {
          other.awaitReady();
          assertThat(all(on, view.all())).isEmpty();
          done(ShardingAdmin.get(on).importFrom(file, UNSEEN));
        }
        get(Views.get(on).whenReady(view, UNSEEN));
        assertThat(all(on, view.all())).containsExactly("four:a", "state:b");
      }
    }
  }

  @Test
  @Tag("full")
  void an_entity_that_is_erased_while_its_rows_are_made_gets_into_no_file(@TempDir Path directory) {
    View<Integer> view = View.of("late", Integer.class);
    CompletableFuture<Done> isMaking = new CompletableFuture<>();
    CompletableFuture<Done> isErased = new CompletableFuture<>();
    String settings = "troupe.sharding.shards = 2";
    try (Rig own = Rig.of(1, directory).settings(settings).start()) {
      ActorSystem<?> first = own.system("node-1");
      EntityTypeKey<Write> type = start(first, "Late", effects -> effects);
      get(ask(first, type, "secret-id", "secret-text"));
      // The view is ready only when the step has stored the rows of the shard's other entities.
      IntStream.range(0, 10).forEach(i -> get(ask(first, type, "id" + i, "text")));
      own.stop("node-1");

      ActorSystem<?> second = own.startUnready("node-1");
      View.RowMaker<Object, Integer> slow =
          (text, rows) -> {
            if (text.equals("secret-text") && isMaking.complete(Done.getInstance())) {
              get(isErased);
            }
            words((String) text, rows);
          };
      start(second, "Late", effects -> effects.view(view, slow));
      get(isMaking);
      done(ShardingAdmin.get(second).erase("Late", "secret-id", UNSEEN));
      isErased.complete(Done.getInstance());
      get(Views.get(second).whenReady(view, UNSEEN));
    }
    assertThat(FileSearch.filesWith("secret-", directory)).isEmpty();
  }
}

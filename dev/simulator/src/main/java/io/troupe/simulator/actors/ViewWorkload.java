package io.troupe.simulator.actors;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.ViewPage;
import io.troupe.sharding.ViewQuery;
import io.troupe.sharding.ViewRow;
import io.troupe.sharding.Views;
import io.troupe.sharding.internal.entity.views.ViewNames;
import io.troupe.sharding.spi.EntityReader;
import io.troupe.sharding.spi.StoredViews;
import io.troupe.simulator.actors.Model.Reading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * A view of the last row of each {@link Ledger}. Processes may start without the view or with
 * another version of it, so that shards mark entities, drop the view and build it again. No page
 * may lag, and at rest the view must equal the function of the stored states (I45).
 */
final class ViewWorkload implements Workload {
  private static final View<String> FIRST = View.of("ledgers", String.class);
  private static final View<String> SECOND = FIRST.withVersion(2);
  private static final ViewKey ANY = ViewKey.of("any");

  private final StoreSimulation world;
  private final RandomGenerator choice;
  private final Map<NodeId, List<View<String>>> declared = new HashMap<>();

  /** The version that all nodes have in the end. Half of the runs roll back to the first. */
  private final View<String> view;

  ViewWorkload(StoreSimulation world) {
    this.world = world;
    this.choice = world.stream("views");
    this.view = choice.nextBoolean() ? FIRST : SECOND;
  }

  @Override
  public void start(Boot boot) {
    List<View<String>> views = world.startsLastRelease() ? List.of(view) : drawRelease();
    declared.put(boot.node(), views);
    boot.chapters().add(new Release(views));
  }

  private List<View<String>> drawRelease() {
    return switch (choice.nextInt(8)) {
      case 0 -> List.of();
      case 1, 2 -> List.of(FIRST);
      case 3, 4 -> List.of(SECOND);
      default -> List.of(FIRST, SECOND);
    };
  }

  /** Takes the ledgers' notes, to count under which release they are written. */
  private final class Release extends Notes {
    private final List<View<String>> views;

    private Release(List<View<String>> views) {
      super(world);
      this.views = views;
    }

    @Override
    public <E> DurableEffects<Object, E, String> declare(DurableEffects<Object, E, String> plain) {
      DurableEffects<Object, E, String> effects = plain;
      for (View<String> version : views) {
        effects = effects.view(version, (book, rows) -> addRows(version, book, rows::put));
      }
      return effects;
    }

    @Override
    public void stored(String id, List<String> lines) {
      world.countIf(
          !views.contains(view),
          views.isEmpty() ? StoreCase.WRITTEN_WITHOUT_VIEW : StoreCase.WRITTEN_WITH_OTHER_VERSION);
    }
  }

  /** A state has a row whose key stays, one whose key changes, and sometimes a third. */
  private static void addRows(View<String> version, String book, BiConsumer<ViewKey, String> rows) {
    long number = Ledger.lastRowOf(book).hashCode();
    Stream.of(ANY, ViewKey.of(number % 7), ViewKey.of("even", number))
        .limit(number % 2 == 0 ? 3 : 2)
        .forEach(key -> rows.accept(key, version.version() + Ledger.lastRowOf(book)));
  }

  @Override
  public void load(Duration length, int bursts) {
    world.spread(
        choice,
        length,
        5L * bursts,
        at -> declared.getOrDefault(at.node(), List.of()).forEach(it -> checkPages(at, it)));
  }

  private CompletionStage<List<ViewRow<String>>> read(NodeProcess at, ViewQuery<String> query) {
    ViewQuery<String> paged = query.limit(3 << choice.nextInt(5));
    return new Pages<>(
            (Optional<String> from) ->
                Views.get(at.system()).read(from.map(paged::after).orElse(paged)),
            ViewPage::rows,
            ViewPage::next)
        .all();
  }

  private void checkPages(NodeProcess at, View<String> version) {
    Reading reading = world.model().begin(at, "I45", "the view");
    read(at, choice.nextBoolean() ? version.key(ANY) : version.key(ANY).descending())
        .thenAccept(rows -> check(reading, version, rows))
        .whenComplete((done, failure) -> {
          if (failure != null && !at.isOver()) {
            world.requireNoDefect(failure);
            world.countIf(
                failure.toString().contains("is being built"), StoreCase.READ_REFUSED_DURING_BUILD);
          }
        });
  }

  private void check(Reading reading, View<String> version, List<ViewRow<String>> rows) {
    world.count(StoreCase.PAGE_CHECKED);
    reading.listed(rows.stream().map(ViewWorkload::idOf).toList(), Ledgers.ALL::contains);
    for (ViewRow<String> row : rows) {
      String last = row.value().substring(1);
      reading.require(row.value().equals(version.version() + last), idOf(row), "has " + row);
      reading.sawNewest(idOf(row), Ledger.sequenceNrOf(last));
      reading.saw(idOf(row), Ledger.sequenceNrOf(last), last);
    }
  }

  private static String idOf(ViewRow<?> row) {
    return row.entityType() + "|" + row.entityId();
  }

  @Override
  public void audit() {
    List<ViewRow<String>> rows = new ArrayList<>();
    for (String id : Ledgers.ALL.stream().sorted().toList()) {
      BiConsumer<ViewKey, String> add =
          (key, value) ->
              rows.add(new ViewRow<>(key, Ledger.typeOf(id).name(), Ledger.entityIdOf(id), value));
      Optional<EntityReader.Stored> last = world.answerOf(choice, at -> lastOf(at, id));
      last.ifPresent(it -> addRows(view, (String) it.value().get(), add));
    }
    rows.sort(Comparator.comparing(ViewRow::key));
    compare(view.all(), rows.stream());
    world.answerOf(choice, at -> Views.get(at.system()).whenReady(view, progress -> {}));
    world.expect(
        "I45",
        "the stream",
        world.answerOf(
            choice,
            at -> QueryWorkload.all(at, Views.get(at.system()).stream(view.all().limit(9)))),
        rows);
    world.expect(
        "I45",
        "an operator's read",
        world.answerOf(choice, this::asOperator).stream()
            .map(it -> it.value().value().get())
            .toList(),
        rows.stream().map(ViewRow::value).toList());
    compare(
        view.prefix(ViewKey.of("even")), rows.stream().filter(it -> it.key().parts().size() > 1));
    Collections.reverse(rows);
    ViewKey from = ViewKey.of(choice.nextLong(-6, 0));
    ViewKey until = ViewKey.of(choice.nextLong(7));
    compare(
        view.range(from, until).descending(),
        rows.stream().filter(it -> it.key().compareTo(from) >= 0 && it.key().compareTo(until) < 0));
  }

  private CompletionStage<List<StoredViews.Row>> asOperator(NodeProcess at) {
    StoredViews stored = StoredViews.ofOpenStore(at.system()).orElseThrow();
    return new Pages<>(
            (Optional<String> from) ->
                stored
                    .rows(ViewNames.of(view), new ViewKey(List.of()), false, 20, from)
                    .thenApply(Optional::orElseThrow),
            it -> it.rows(),
            it -> it.next())
        .all();
  }

  private void compare(ViewQuery<String> query, Stream<ViewRow<String>> rows) {
    List<ViewRow<String>> expected = rows.toList();
    List<ViewRow<String>> found = world.answerOf(choice, at -> read(at, query));
    long count = world.answerOf(choice, at -> Views.get(at.system()).count(query));
    if (!found.equals(expected) || count != expected.size()) {
      world.fail(
          "I45",
          "the view has %d rows, %s, and the states give %s".formatted(count, found, expected));
    }
  }

  private static CompletionStage<Optional<EntityReader.Stored>> lastOf(
      NodeProcess process, String id) {
    EntityReader reader = EntityReader.of(process.system(), id).orElseThrow();
    return !Ledger.isState(id)
        ? reader
            .lastSequenceNr()
            .thenCompose(last -> reader.events(last, 1))
            .thenApply(page -> page.items().stream().findFirst())
        : reader.state();
  }

  @Override
  public void restored(long backupNanos) {
    world.count(StoreCase.VIEW_RESTORED);
  }
}

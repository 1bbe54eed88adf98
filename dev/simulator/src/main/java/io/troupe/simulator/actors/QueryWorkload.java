package io.troupe.simulator.actors;

import io.troupe.sharding.EntityPage;
import io.troupe.sharding.Mend;
import io.troupe.sharding.Views;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.sharding.spi.EntityReader;
import io.troupe.sharding.spi.RecoveredStates;
import io.troupe.simulator.actors.Model.Reading;
import io.troupe.simulator.actors.Outages.Outage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.stream.javadsl.Source;

/** Makes the public reads of events, states and ids, and compares them with the {@link Model}. */
final class QueryWorkload implements Workload {
  private interface Read {
    CompletionStage<?> apply(NodeProcess at, String id);
  }

  private final StoreSimulation world;
  private final RandomGenerator random;
  private final List<Read> reads =
      List.of(this::byId, this::asOperator, this::newest, this::ids, this::entities);
  private List<Feed> feeds;

  QueryWorkload(StoreSimulation world) {
    this.world = world;
    this.random = world.stream("queries");
    this.feeds = newFeeds();
  }

  private List<Feed> newFeeds() {
    return Stream.of(world.has(Ingredient.LEDGERS) ? "events" : "typed", "state")
        .flatMap(
            type -> Stream.of(-1, random.nextInt(3) * 300).map(it -> new Feed(world, type, it)))
        .toList();
  }

  static ReplicatedReadJournal journalAt(NodeProcess at) {
    return PersistenceQuery.get(at.system())
        .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER);
  }

  @Override
  public void load(Duration length, int bursts) {
    world.spread(
        random,
        length,
        3L * bursts,
        at -> world.watch(at, any(feeds).read(at, Duration.ofSeconds(3L * random.nextInt(2)))));
    world.spread(random, length, 6L * bursts, at -> world.watch(at, any(reads).apply(at, anyId())));
  }

  /** A live query lasts through each outage. */
  @Override
  public void meet(Outage outage) {
    NodeProcess at = world.anyProcess(random);
    world.watch(at, any(newFeeds()).read(at, outage.length()));
  }

  private <T> T any(List<T> some) {
    return some.get(random.nextInt(some.size()));
  }

  private String anyId() {
    return world.model().ids().isEmpty() ? Ledgers.KEPT.get(0) : any(world.model().ids());
  }

  /** Without an executor, a stage that comes from Scala would take a thread of its own. */
  static <T> CompletionStage<List<T>> all(NodeProcess at, Source<T, NotUsed> source) {
    List<T> items = new ArrayList<>();
    return source.runForeach(items::add, at.system()).thenApplyAsync(done -> items, Runnable::run);
  }

  private CompletionStage<?> byId(NodeProcess at, String id) {
    Reading reading = world.model().begin(at, "I33", "a query by id");
    if (Ledger.isState(id)) {
      return newest(at, id);
    }
    long from = random.nextLong(reading.floor(id) + 1) + 1;
    long to = random.nextBoolean() ? Long.MAX_VALUE : from + random.nextInt(10);
    boolean isLive = to <= reading.floor(id) && world.model().of(id).mayBeDeletedTo() == 0;
    var events =
        isLive
            ? journalAt(at).eventsByPersistenceId(id, from, to)
            : journalAt(at).currentEventsByPersistenceId(id, from, to);
    return all(at, events.map(it -> Map.entry(it.sequenceNr(), it.event())))
        .thenAccept(checkOfEvents(reading, id, from, to));
  }

  private Consumer<List<Map.Entry<Long, Object>>> checkOfEvents(
      Reading reading, String id, long from, long to) {
    long deletedTo = world.model().of(id).deletedTo();
    return events -> {
      long last = Math.max(from - 1, deletedTo);
      for (Map.Entry<Long, Object> event : events) {
        long number = event.getKey();
        reading.require(number > last && number <= to, id, "gives " + number + " after " + last);
        reading.skipped(id, last, number - 1);
        reading.saw(id, number, event.getValue());
        last = number;
      }
      reading.skipped(id, last, Math.min(to, reading.floor(id)));
    };
  }

  private CompletionStage<?> asOperator(NodeProcess at, String id) {
    Reading reading = world.model().begin(at, "I33", "an operator's read");
    EntityReader reader = EntityReader.of(at.system(), id).orElse(null);
    if (reader == null) {
      return newest(at, id);
    } else if (world.has(Ingredient.LEDGERS)
        && Ledgers.ALL.contains(id)
        && (Ledger.isState(id) || random.nextBoolean())) {
      world.watch(
          at,
          stored(from -> reader.snapshots(from.orElse(Long.MAX_VALUE), 1))
              .thenAccept(all -> all.forEach(it -> reading.saw(id, it.getKey(), it.getValue()))));
      boolean mustRecover = world.isResting() && reading.floor(id) > 0;
      return new RecoveredStates(at.system())
          .present(id)
          .thenAccept(it -> check(reading, id, it, mustRecover));
    }
    int limit = random.nextInt(5, 50);
    return stored(from -> reader.events(from.orElse(1L), limit))
        .thenAccept(checkOfEvents(reading, id, 1, Long.MAX_VALUE));
  }

  private static void check(
      Reading reading, String id, RecoveredStates.State state, boolean mustRecover) {
    if (state.value() instanceof String book && state.problem().isEmpty()) {
      reading.sawBook(id, book);
    } else {
      reading.require(!mustRecover, id, "gives " + state);
    }
  }

  private static CompletionStage<List<Map.Entry<Long, Object>>> stored(
      Function<Optional<Long>, CompletionStage<EntityReader.StoredPage>> read) {
    var pages = new Pages<>(read, it -> it.items(), it -> it.next().stream().boxed().findFirst());
    return pages
        .all()
        .thenApply(
            all -> all.stream().map(it -> Map.entry(it.number(), it.value().get())).toList());
  }

  private CompletionStage<?> newest(NodeProcess at, String id) {
    Reading reading = world.model().begin(at, "I32", "a read of the newest");
    long number = reading.floor(id);
    if (Ledger.isState(id)) {
      return StateWriter.storeAt(at)
          .getObject(id)
          .thenAccept(it -> reading.sawBook(id, (String) it.value().orElse("")));
    } else if (number > 0) {
      journalAt(at)
          .loadEnvelope(id, number)
          .thenAccept(it -> reading.saw(id, number, it.event()))
          .whenComplete((done, failure) -> {
            if (failure != null && failure.getCause() instanceof NoSuchElementException) {
              reading.skipped(id, number - 1, number);
            }
          });
      journalAt(at)
          .timestampOf(id, number)
          .thenAccept(it -> reading.skipped(id, it.isPresent() ? number : 0, number));
    }
    return journalAt(at)
        .currentLastSequenceNumberByPersistenceId(id)
        .thenAccept(it -> reading.sawNewest(id, it.orElse(0L)));
  }

  private CompletionStage<?> ids(NodeProcess at, String like) {
    Reading reading = world.model().begin(at, "I32", "a query of ids");
    boolean ofStates = Ledger.isState(like);
    int limit = random.nextInt(4, 40);
    Function<Optional<String>, Source<String, NotUsed>> page =
        ofStates
            ? after -> StateWriter.storeAt(at).currentPersistenceIds(after, limit)
            : after -> journalAt(at).currentPersistenceIds(after, limit);
    Pages<String, List<String>, String> pages =
        new Pages<>(
            it -> all(at, page.apply(it)), it -> it, it -> it.stream().skip(limit - 1L).findAny());
    var ids =
        !ofStates && random.nextBoolean()
            ? all(at, journalAt(at).currentPersistenceIds())
            : pages.all();
    return ids.thenAccept(found -> reading.listed(found, id -> Ledger.isState(id) == ofStates));
  }

  private CompletionStage<?> entities(NodeProcess at, String like) {
    Reading reading = world.model().begin(at, "I32", "the list of entities");
    String prefix = Ledger.typeOf(like).name() + "|";
    int limit = random.nextInt(2, 12);
    return new Pages<>(
            (Optional<String> after) ->
                Views.get(at.system()).entities(Ledger.typeOf(like), limit, after),
            EntityPage::ids,
            EntityPage::next)
        .all()
        .thenAccept(found -> {
          reading.require(found.equals(found.stream().sorted().toList()), like, "is " + found);
          reading.listed(found.stream().map(prefix::concat).toList(), id -> id.startsWith(prefix));
        });
  }

  /** L2: live queries get what is written while they run. */
  @Override
  public void exercise() {
    List<Feed> live = newFeeds();
    NodeProcess at = world.anyProcess(random);
    live.forEach(it -> world.watch(at, it.read(at, Duration.ofSeconds(20))));
    List<String> ids = new ArrayList<>();
    journalAt(at)
        .persistenceIds()
        .takeWithin(Duration.ofSeconds(20))
        .runForeach(ids::add, at.system());
    world.burst();
    world.endLoad();
    Reading reading = world.model().begin(at, "I34", "a live query");
    for (Feed feed : live) {
      world.awaitNone("a live query lacks", () -> at.isOver() ? List.of() : feed.missed(reading));
    }
    List<String> written =
        world.model().ids().stream()
            .filter(id -> !Ledger.isState(id) && reading.floor(id) > 0)
            .toList();
    world.awaitNone(
        "the live query of ids lacks",
        () ->
            written.stream()
                .filter(id -> !at.isOver() && !ids.contains(id) && world.model().ids().contains(id))
                .toList());
    reading.listed(ids, id -> !Ledger.isState(id));
  }

  @Override
  public void audit() {
    for (Feed feed : Stream.concat(feeds.stream(), newFeeds().stream()).toList()) {
      world.answerOf(random, at -> feed.read(at, Duration.ZERO));
    }
    for (String id : List.of("events|a", "state|d", anyId(), anyId())) {
      reads.forEach(read -> world.answerOf(random, at -> read.apply(at, id)));
    }
    if (world.has(Ingredient.LEDGERS)) {
      var found =
          world.done(
              random, admin -> admin.findFailing(Ledger.EVENTS.name(), Optional.empty(), it -> {}));
      List<String> ids =
          world.answerOf(random, at -> all(at, Views.get(at.system()).entities(Ledger.EVENTS)));
      world.expect(
          "I32",
          "the search for failing entities",
          found,
          new Mend.Findings(ids.size(), Map.of(), Optional.empty()));
    }
  }

  @Override
  public void restored(long backupNanos) {
    long oldOffset = feeds.stream().mapToLong(Feed::offset).max().orElseThrow();
    feeds = newFeeds();
    feeds.forEach(it -> it.expectNewWritesAfter(oldOffset));
  }
}

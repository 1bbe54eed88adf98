package io.troupe.management.internal.routes;

import io.troupe.actors.spi.Stages;
import io.troupe.management.internal.server.Timeouts;
import io.troupe.management.spi.Access;
import io.troupe.management.spi.Call;
import io.troupe.management.spi.Json;
import io.troupe.management.spi.Problem;
import io.troupe.management.spi.Router;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.spi.EntityReader;
import io.troupe.sharding.spi.EntityReader.Stored;
import io.troupe.sharding.spi.EntityReader.StoredPage;
import io.troupe.sharding.spi.RecoveredStates;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** One entity's place, events, snapshots, present or durable state, sends and timers. */
public final class EntityRoutes {
  private static final int MAX_LIMIT = 1000;

  /** The place is shown even if the shard does not answer, which is when it is needed most. */
  private static final long PLACE_WAIT_SECONDS = 5;

  private final ActorSystem<?> system;
  private final Store store;
  private final DataReads reads;
  private final PresentStates states;
  private final RecoveredStates recovered;

  record PlaceView(
      String persistenceId,
      int shard,
      List<String> nodes,
      @Nullable String leader,
      List<String> movingTo,
      @Nullable Long lastSequenceNr,
      @Nullable MendView mend) {}

  private record Known(long lastSequenceNr, Optional<MendView> mend) {}

  record EntryView(long sequenceNr, String timestamp, List<String> tags, PayloadView payload) {}

  record EventsView(List<EntryView> events, @Nullable Long next) {}

  record SnapshotsView(List<EntryView> snapshots, @Nullable Long next) {}

  record StateView(long revision, String timestamp, List<String> tags, PayloadView payload) {}

  record RecoveredView(long sequenceNr, PayloadView state, @Nullable PayloadView before) {}

  record ListedMendView(long at, @Nullable Long to) {}

  record MendsView(List<ListedMendView> mends) {}

  record DeliveriesView(List<DeliveryView> deliveries, @Nullable String next) {}

  public EntityRoutes(ActorSystem<?> system, Store store, DataReads reads, PresentStates states) {
    this.system = system;
    this.store = store;
    this.reads = reads;
    this.states = states;
    this.recovered = new RecoveredStates(system);
  }

  public void addTo(Router router) {
    // Takes `?type=T&id=I`. Answers the [entity](#entities)'s place.
    router.get("/troupe/entity", Access.DATA, this::place);
    // Takes `?type=T&id=I&from=1&limit=100`. Answers `{events[{sequenceNr, timestamp, tags[],
    // payload}], next}`.
    router.get("/troupe/entity/events", Access.DATA, this::events);
    // Takes `?type=T&id=I&from=N&limit=10`. Answers `{snapshots[{sequenceNr, timestamp, tags[],
    // payload}], next}`, the newest first.
    router.get("/troupe/entity/snapshots", Access.DATA, this::snapshots);
    // Takes `?type=T&id=I`. Answers `{revision, timestamp, tags[], payload}`; 404 if the entity has
    // no durable state.
    router.get("/troupe/entity/state", Access.DATA, this::state);
    // Takes `?type=T&id=I`. Answers `{sequenceNr, type, text, truncated, problem}`: the [present
    // state](#the-present-state) of a running entity.
    router.get("/troupe/entity/present", Access.DATA, this::present);
    // Takes `?type=T&id=I&from=F&limit=100`. Answers `{deliveries[], next}`: the entity's [outbox
    // messages and timers](#outbox-messages-and-timers).
    router.get("/troupe/entity/deliveries", Access.DATA, this::deliveries);
    // Takes `?type=T&id=I&event=N`. Answers `{sequenceNr, state, before}`: the [recovered
    // states](#recovered-states) after and before an event, or without `event` the present state.
    router.get("/troupe/entity/recovered", Access.DATA, this::recovered);
    // Takes `?type=T&id=I`. Answers `{mends[{at, to}]}`: each repair has taken back the events
    // after `to`, up to `at`. `to` is `null` if that is not known.
    router.get("/troupe/entity/mends", Access.DATA, this::mends);
  }

  private CompletionStage<HttpResponse> recovered(Call call) {
    PayloadViews payloads = reads.payloadsFor(call);
    String id = persistenceId(call);
    if (call.parameter("event").isEmpty()) {
      return read(
          call,
          reader -> recovered.present(id),
          it -> Json.ok(new RecoveredView(it.number(), payloads.state(it), null)));
    }
    long event = call.number("event", 1, Long.MAX_VALUE, 1);
    return read(
        call,
        reader -> Stages.all(Stream.of(recovered.after(id, event), recovered.before(id, event))),
        both -> {
          List<PayloadView> views = payloads.comparable(both);
          return Json.ok(new RecoveredView(event, views.getFirst(), views.getLast()));
        });
  }

  private CompletionStage<HttpResponse> mends(Call call) {
    return read(
        call,
        EntityReader::mends,
        all ->
            Json.ok(
                new MendsView(
                    all.stream()
                        .map(it ->
                            new ListedMendView(
                                it.at(), it.to().isPresent() ? it.to().getAsLong() : null))
                        .toList())));
  }

  private CompletionStage<HttpResponse> place(Call call) {
    EntityReader reader = reader(call);
    CompletionStage<Known> read =
        reader.lastSequenceNr().thenCombine(reader.mended().thenApply(MendView::of), Known::new);
    return Timeouts.within(system, Duration.ofSeconds(PLACE_WAIT_SECONDS), read)
        .handle((known, noAnswer) ->
            Json.ok(
                new PlaceView(
                    persistenceId(call),
                    reader.shard(),
                    GroupView.names(reader.nodes()),
                    reader.leader().map(NodeId::value).orElse(null),
                    GroupView.names(reader.movingTo()),
                    known == null ? null : known.lastSequenceNr(),
                    known == null ? null : known.mend().orElse(null))));
  }

  private CompletionStage<HttpResponse> events(Call call) {
    PayloadViews payloads = reads.payloadsFor(call);
    long from = call.number("from", 0, Long.MAX_VALUE, 1);
    int limit = (int) call.number("limit", 1, MAX_LIMIT, 100);
    return read(
        call,
        reader -> reader.events(from, limit),
        page -> Json.ok(new EventsView(entries(page, payloads), next(page))));
  }

  private CompletionStage<HttpResponse> snapshots(Call call) {
    PayloadViews payloads = reads.payloadsFor(call);
    long from = call.number("from", 0, Long.MAX_VALUE, Long.MAX_VALUE);
    int limit = (int) call.number("limit", 1, MAX_LIMIT, 10);
    return read(
        call,
        reader -> reader.snapshots(from, limit),
        page -> Json.ok(new SnapshotsView(entries(page, payloads), next(page))));
  }

  private CompletionStage<HttpResponse> state(Call call) {
    PayloadViews payloads = reads.payloadsFor(call);
    Problem none =
        new Problem(404, "No durable state", persistenceId(call) + " has no durable state.");
    return read(
        call,
        EntityReader::state,
        state ->
            state
                .map(it ->
                    Json.ok(new StateView(it.number(), time(it), it.tags(), payloads.state(it))))
                .orElseGet(none::toResponse));
  }

  private CompletionStage<HttpResponse> present(Call call) {
    if (call.parameter("persistence-id").isPresent()) {
      throw Problem.badRequest("A running entity is found by ?type=TYPE&id=ID: give these.")
          .raised();
    }
    return read(
        call, reader -> reader.findLeader().thenCompose(leader -> present(call, leader)), Json::ok);
  }

  private CompletionStage<PresentStates.State> present(Call call, NodeId leader) {
    return states
        .ask(leader, call.parameter("type").orElseThrow(), call.parameter("id").orElseThrow())
        .thenApply(answer -> {
          if (answer.failure() != null) {
            String detail =
                "The state on %s could not be read: %s.".formatted(leader, answer.failure());
            throw new Problem(503, "Not read", detail).raised();
          } else if (answer.state() == null) {
            String detail =
                "%s does not run, is recovering, or is no EventSourcedBehavior."
                    .formatted(persistenceId(call));
            throw new Problem(404, "No state in memory", detail).raised();
          }
          return answer.state();
        });
  }

  private CompletionStage<HttpResponse> deliveries(Call call) {
    PayloadViews payloads = reads.payloadsFor(call);
    Optional<String> from = call.parameter("from");
    int limit = (int) call.number("limit", 1, MAX_LIMIT, 100);
    return read(
        call,
        reader -> {
          try {
            return reader.deliveries(from, limit);
          } catch (IllegalArgumentException e) {
            throw Problem.badRequest(String.valueOf(e.getMessage())).raised();
          }
        },
        page ->
            Json.ok(
                new DeliveriesView(
                    DeliveryView.of(page.items(), payloads), page.next().orElse(null))));
  }

  private <T> CompletionStage<HttpResponse> read(
      Call call, Function<EntityReader, CompletionStage<T>> read, Function<T, HttpResponse> view) {
    EntityReader reader = reader(call);
    return reads.run(
        "Shard " + reader.shard(),
        shard -> shard == reader.shard(),
        () -> read.apply(reader),
        view);
  }

  private EntityReader reader(Call call) {
    String id = persistenceId(call);
    store.placed();
    try {
      return EntityReader.of(system, id).orElseThrow(DataReads.NOT_OPEN::raised);
    } catch (IllegalArgumentException e) {
      throw Problem.badRequest(String.valueOf(e.getMessage())).raised();
    }
  }

  private static String persistenceId(Call call) {
    Optional<String> whole = call.parameter("persistence-id").filter(it -> !it.isEmpty());
    Optional<String> type = call.parameter("type").filter(it -> !it.isEmpty());
    Optional<String> id = call.parameter("id").filter(it -> !it.isEmpty());
    if (whole.isPresent() && type.isEmpty() && id.isEmpty()) {
      return whole.get();
    } else if (whole.isEmpty() && type.isPresent() && id.isPresent()) {
      return type.get() + "|" + id.get();
    }
    throw Problem.badRequest("Give either ?type=TYPE&id=ID or ?persistence-id=ID, percent-encoded.")
        .raised();
  }

  private static List<EntryView> entries(StoredPage page, PayloadViews payloads) {
    return page.items().stream()
        .map(it -> new EntryView(it.number(), time(it), it.tags(), payloads.item(it)))
        .toList();
  }

  private static @Nullable Long next(StoredPage page) {
    return page.next().isPresent() ? page.next().getAsLong() : null;
  }

  private static String time(Stored stored) {
    return Instant.ofEpochMilli(stored.timestamp()).toString();
  }
}

package io.troupe.management.internal.routes;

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
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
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

  record DeliveriesView(List<DeliveryView> deliveries, @Nullable String next) {}

  public EntityRoutes(ActorSystem<?> system, Store store, DataReads reads, PresentStates states) {
    this.system = system;
    this.store = store;
    this.reads = reads;
    this.states = states;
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
    // Takes `?type=T&id=I&from=F&limit=100`. Answers `{deliveries[], next}`: the entity's [sends
    // and timers](#sends-and-timers).
    router.get("/troupe/entity/deliveries", Access.DATA, this::deliveries);
  }

  private CompletionStage<HttpResponse> place(Call call) {
    EntityReader reader = reader(call);
    CompletionStage<Known> read =
        reader.lastSequenceNr().thenCombine(reader.mended().thenApply(MendView::of), Known::new);
    return Timeouts.within(system, Duration.ofSeconds(PLACE_WAIT_SECONDS), read)
        .handle(
            (known, noAnswer) ->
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
    long from = call.number("from", 0, Long.MAX_VALUE, 1);
    int limit = (int) call.number("limit", 1, MAX_LIMIT, 100);
    return read(
        call,
        reader -> reader.events(from, limit),
        page -> Json.ok(new EventsView(entries(page), next(page))));
  }

  private CompletionStage<HttpResponse> snapshots(Call call) {
    long from = call.number("from", 0, Long.MAX_VALUE, Long.MAX_VALUE);
    int limit = (int) call.number("limit", 1, MAX_LIMIT, 10);
    return read(
        call,
        reader -> reader.snapshots(from, limit),
        page -> Json.ok(new SnapshotsView(entries(page), next(page))));
  }

  private CompletionStage<HttpResponse> state(Call call) {
    Problem none =
        new Problem(404, "No durable state", persistenceId(call) + " has no durable state.");
    return read(
        call,
        EntityReader::state,
        state ->
            state
                .map(
                    it ->
                        Json.ok(
                            new StateView(it.number(), time(it), it.tags(), PayloadView.of(it))))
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
        .thenApply(
            answer -> {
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
            Json.ok(new DeliveriesView(DeliveryView.of(page.items()), page.next().orElse(null))));
  }

  private <T> CompletionStage<HttpResponse> read(
      Call call, Function<EntityReader, CompletionStage<T>> read, Function<T, HttpResponse> view) {
    EntityReader reader = reader(call);
    return reads.run("Shard " + reader.shard(), () -> read.apply(reader), view);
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

  private static List<EntryView> entries(StoredPage page) {
    return page.items().stream()
        .map(it -> new EntryView(it.number(), time(it), it.tags(), PayloadView.of(it)))
        .toList();
  }

  private static @Nullable Long next(StoredPage page) {
    return page.next().isPresent() ? page.next().getAsLong() : null;
  }

  private static String time(Stored stored) {
    return Instant.ofEpochMilli(stored.timestamp()).toString();
  }
}

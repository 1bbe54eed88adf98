package io.troupe.management.internal.routes;

import io.troupe.management.spi.Access;
import io.troupe.management.spi.Call;
import io.troupe.management.spi.Json;
import io.troupe.management.spi.Problem;
import io.troupe.management.spi.Router;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.DeliveryName;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.spi.DeliveryFilter;
import io.troupe.sharding.spi.StuckDeliveries;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** Lists the stuck sends, timers and calls of the whole store, drops some, and steers calls. */
public final class DeliveryRoutes {
  /** With so many texts of the largest size, an answer is still one that the command takes. */
  private static final int MAX_LIMIT = 250;

  private final ActorSystem<?> system;
  private final Store store;
  private final DataReads reads;

  record StuckView(
      List<DeliveryView> deliveries,
      boolean more,
      @Nullable String next,
      List<Integer> silentShards) {}

  record NameView(String persistenceId, String number) {}

  record ManyDroppedView(List<NameView> dropped) {}

  record CallsView(List<NameView> calls) {}

  record PauseView(@Nullable String kind, boolean paused) {}

  public DeliveryRoutes(ActorSystem<?> system, Store store, DataReads reads) {
    this.system = system;
    this.store = store;
    this.reads = reads;
  }

  public void addTo(Router router) {
    // Takes `?limit=50&from=F`, and the filters `type`, `receiver`, `sender`, `kind`, `call` and
    // `cause`.
    // Answers `{deliveries[], more, next, silentShards[]}`: the stuck [outbox messages and
    // timers](#outbox-messages-and-timers) of the whole store.
    router.get("/troupe/deliveries", Access.DATA, call -> list(call, false));
    // As `GET /troupe/deliveries`, also for those that are young or not yet due.
    router.get("/troupe/deliveries/all", Access.DATA, call -> list(call, true));
    // Takes `{type, id, number}`. Answers `{persistenceId, number}`, once the outbox message or
    // timer is dropped; 409 if it does not wait.
    router.post("/troupe/deliveries/drop", this::drop);
    // Takes `{deliveries[]}`, up to 250 of `{persistenceId, number}`. Answers
    // `{dropped[]}`, with the `{persistenceId, number}` of those that were waiting; 409 if none
    // was.
    router.post("/troupe/deliveries/drop-many", this::dropMany);
    // Takes `{kind}` or `{all: true}`. Answers `{kind, paused}`, once all shards have the pause;
    // 409 for an unknown kind.
    router.post("/troupe/calls/pause", call -> pause(call, true));
    // Ends a pause. Takes and answers the same as `/troupe/calls/pause`.
    router.post("/troupe/calls/resume", call -> pause(call, false));
    // Takes `{deliveries[]}`, up to 250 of `{persistenceId, number}`. Answers `{calls[]}`, with
    // those that are due now; 409 if none is.
    router.post("/troupe/calls/retry", call -> steer(call, ShardingAdmin::retryCalls));
    // Takes `{deliveries[]}`, as `/troupe/calls/retry` does. Answers `{calls[]}`, with those that
    // are given up now; 409 if none is.
    router.post("/troupe/calls/fail", call -> steer(call, ShardingAdmin::failCalls));
  }

  private CompletionStage<HttpResponse> list(Call call, boolean isAll) {
    PayloadViews payloads = reads.payloadsFor(call);
    int limit = (int) call.number("limit", 1, MAX_LIMIT, 50);
    DeliveryFilter filter = checked(() -> filterOf(call));
    Optional<String> from = call.parameter("from");
    store.placed();
    return reads.run(
        "The shards",
        DataReads.NO_SHARD,
        () -> checked(() -> read(filter, from, limit, isAll)),
        it ->
            Json.ok(
                new StuckView(
                    DeliveryView.of(it.items(), payloads),
                    it.hasMore(),
                    it.next().orElse(null),
                    it.silentShards())));
  }

  private static DeliveryFilter filterOf(Call call) {
    return new DeliveryFilter(
        call.parameter("type"),
        call.parameter("receiver"),
        call.parameter("sender"),
        call.parameter("kind").map(DeliveryRoutes::kindOf),
        call.parameter("cause"),
        call.parameter("call"));
  }

  private static DeliveryFilter.Kind kindOf(String word) {
    return switch (word) {
      case "send" -> DeliveryFilter.Kind.SEND;
      case "timer" -> DeliveryFilter.Kind.TIMER;
      case "call" -> DeliveryFilter.Kind.CALL;
      default -> throw new IllegalArgumentException("the kind is send, timer or call");
    };
  }

  private static <T> T checked(Supplier<T> fromRequest) {
    try {
      return fromRequest.get();
    } catch (IllegalArgumentException e) {
      throw Problem.badRequest("The request is wrong: " + e.getMessage() + ".").raised();
    }
  }

  private CompletionStage<StuckDeliveries> read(
      DeliveryFilter filter, Optional<String> from, int limit, boolean isAll) {
    return (isAll
            ? StuckDeliveries.readAll(system, filter, from, limit)
            : StuckDeliveries.read(system, filter, from, limit))
        .orElseThrow(DataReads.NOT_OPEN::raised);
  }

  private CompletionStage<HttpResponse> drop(Call call) {
    Body body = Body.of(call, "type", "id", "number");
    String type = body.text("type");
    String id = body.text("id");
    long number = body.positiveNumber("number");
    return store
        .admin()
        .dropDelivery(type, id, number)
        .thenApply(result -> responseTo(result, done -> viewOf(type + "|" + id, number)));
  }

  private CompletionStage<HttpResponse> dropMany(Call call) {
    List<DeliveryName> names = namesIn(call);
    return store
        .admin()
        .dropDeliveries(names)
        .thenApply(result -> responseTo(result, all -> new ManyDroppedView(viewsOf(all))));
  }

  private CompletionStage<HttpResponse> steer(
      Call call,
      BiFunction<
              ShardingAdmin, List<DeliveryName>, CompletionStage<AdminResult<List<DeliveryName>>>>
          change) {
    List<DeliveryName> names = namesIn(call);
    return change
        .apply(store.admin(), names)
        .thenApply(result -> responseTo(result, all -> new CallsView(viewsOf(all))));
  }

  private static List<DeliveryName> namesIn(Call call) {
    return Body.of(call, "deliveries").objects("deliveries", "persistenceId", "number").stream()
        .map(it -> new DeliveryName(it.text("persistenceId"), it.positiveNumber("number")))
        .toList();
  }

  private CompletionStage<HttpResponse> pause(Call call, boolean pauses) {
    Body body = Body.of(call, "kind", "all");
    Optional<String> kind = body.optionalText("kind");
    if (kind.isPresent() == body.flag("all")) {
      return Problem.badRequest("Give either a \"kind\" or \"all\": true.").toStage();
    }
    ShardingAdmin admin = store.admin();
    return (pauses
            ? kind.map(admin::pauseCalls).orElseGet(admin::pauseAllCalls)
            : kind.map(admin::resumeCalls).orElseGet(admin::resumeAllCalls))
        .thenApply(result -> responseTo(result, done -> new PauseView(kind.orElse(null), pauses)));
  }

  private static NameView viewOf(String persistenceId, long number) {
    return new NameView(persistenceId, Long.toString(number));
  }

  private static List<NameView> viewsOf(List<DeliveryName> names) {
    return names.stream().map(it -> viewOf(it.persistenceId(), it.number())).toList();
  }

  private static <T> HttpResponse responseTo(AdminResult<T> result, Function<T, Object> view) {
    return result.match(
        done -> Json.ok(view.apply(done.value())),
        refused -> new Problem(409, "Nothing changed", refused.message()).toResponse(),
        unknown -> new Problem(504, "Outcome unknown", unknown.message()).toResponse());
  }
}

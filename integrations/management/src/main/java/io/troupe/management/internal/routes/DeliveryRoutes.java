package io.troupe.management.internal.routes;

import io.troupe.management.spi.Access;
import io.troupe.management.spi.Call;
import io.troupe.management.spi.Json;
import io.troupe.management.spi.Problem;
import io.troupe.management.spi.Router;
import io.troupe.sharding.spi.StuckDeliveries;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Lists the stuck sends and timers of the whole store, and drops one. */
public final class DeliveryRoutes {
  /** With so many texts of the largest size, an answer is still one that the command takes. */
  private static final int MAX_LIMIT = 250;

  private final ActorSystem<?> system;
  private final Store store;
  private final DataReads reads;

  record StuckView(List<DeliveryView> deliveries, boolean more, List<Integer> silentShards) {}

  record DroppedView(String persistenceId, String number) {}

  public DeliveryRoutes(ActorSystem<?> system, Store store, DataReads reads) {
    this.system = system;
    this.store = store;
    this.reads = reads;
  }

  public void addTo(Router router) {
    // Takes `?limit=50`. Answers `{deliveries[], more, silentShards[]}`: the stuck sends and timers
    // of the whole store.
    router.get("/troupe/deliveries", Access.DATA, this::stuck);
    // Takes `{type, id, number}`. Answers `{persistenceId, number}`, once the send or timer is
    // dropped; 409 if it does not wait.
    router.post("/troupe/deliveries/drop", this::drop);
  }

  private CompletionStage<HttpResponse> stuck(Call call) {
    int limit = (int) call.number("limit", 1, MAX_LIMIT, 50);
    store.placed();
    return reads.run(
        "The shards",
        () -> read(limit),
        it -> Json.ok(new StuckView(DeliveryView.of(it.items()), it.hasMore(), it.silentShards())));
  }

  private CompletionStage<StuckDeliveries> read(int limit) {
    try {
      return StuckDeliveries.read(system, limit).orElseThrow(DataReads.NOT_OPEN::raised);
    } catch (IllegalStateException e) {
      throw new Problem(409, "Level too low", String.valueOf(e.getMessage())).raised();
    }
  }

  private CompletionStage<HttpResponse> drop(Call call) {
    Body body = Body.of(call, "type", "id", "number");
    String type = body.text("type");
    String id = body.text("id");
    long number = body.positiveNumber("number");
    return store
        .admin()
        .dropDelivery(type, id, number)
        .thenApply(
            result ->
                result.match(
                    done -> Json.ok(new DroppedView(type + "|" + id, Long.toString(number))),
                    refused -> new Problem(409, "Nothing changed", refused.message()).toResponse(),
                    unknown ->
                        new Problem(504, "Outcome unknown", unknown.message()).toResponse()));
  }
}

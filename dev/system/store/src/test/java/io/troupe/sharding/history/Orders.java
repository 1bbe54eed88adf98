package io.troupe.sharding.history;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.DurableCall;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import java.io.Serializable;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/**
 * Orders that are charged by a call to a {@link CardProvider}. An order looks for no duplicates:
 * its state is the text of all its events, so a second outcome shows.
 */
final class Orders {
  static final String PLACED = "placed";

  private static final EntityTypeKey<Command> TYPE = EntityTypeKey.create(Command.class, "Order");
  private static final DurableCall<String, String> CHARGE =
      DurableCall.of("charge", String.class, String.class);
  private static final Duration TIMEOUT = ofSeconds(10);

  private sealed interface Command extends Serializable {}

  private record Place(ActorRef<String> replyTo) implements Command {}

  private record Outcome(String text) implements Command {}

  private record Read(ActorRef<String> replyTo) implements Command {}

  private final ReplicatedSharding sharding;
  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();

  /** Starts the orders on a node. */
  Orders(ReplicatedSharding sharding, String node, URI provider) {
    this.sharding = sharding;
    sharding.serve(
        CHARGE,
        (order, key) ->
            http.sendAsync(
                    HttpRequest.newBuilder(provider)
                        .timeout(TIMEOUT)
                        .header(CardProvider.KEY, key)
                        .header(CardProvider.NODE, node)
                        .POST(BodyPublishers.ofString(order))
                        .build(),
                    BodyHandlers.ofString())
                .thenApply(Orders::receiptOf),
        CallPolicy.backoff(ofMillis(200), ofSeconds(2)).timeout(ofSeconds(5)));
    sharding.init(
        Entity.of(TYPE, it -> new Order(it.getEntityId())),
        DurableEffects.ofEvents(TYPE, String.class, String.class)
            .on(
                String.class,
                (state, event, out) -> {
                  if (event.equals(PLACED)) {
                    out.call(CHARGE, out.entityId());
                  }
                })
            .onResult(
                CHARGE,
                (order, receipt) -> new Outcome(receipt),
                (order, failure) -> new Outcome(failure.effect() + "-" + failure.message())));
  }

  private static String receiptOf(HttpResponse<String> response) {
    Optional<String> seconds = response.headers().firstValue("Retry-After");
    if (response.statusCode() == 200) {
      return response.body();
    } else if (response.statusCode() == 402) {
      throw new DurableCall.FinalFailure(response.body());
    }
    throw seconds.isPresent()
        ? new DurableCall.RetryAfter(ofSeconds(Long.parseLong(seconds.get())), response.body())
        : new IllegalStateException(response.body());
  }

  /** Places an order, and counts once. */
  CompletionStage<String> place(int order) {
    return sharding.entityRefOnce(TYPE, String.valueOf(order), "place").ask(Place::new, TIMEOUT);
  }

  /** Returns the events of an order, with a space between them. */
  CompletionStage<String> read(int order) {
    return sharding.entityRefFor(TYPE, String.valueOf(order)).ask(Read::new, TIMEOUT);
  }

  private static final class Order extends EventSourcedBehavior<Command, String, String> {
    private Order(String id) {
      super(PersistenceId.of(TYPE.name(), id));
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<Command, String, String> commandHandler() {
      return newCommandHandlerBuilder()
          .forAnyState()
          .onCommand(Place.class, it -> Effect().persist(PLACED).thenReply(it.replyTo(), s -> s))
          .onCommand(Outcome.class, it -> Effect().persist(it.text()))
          .onCommand(Read.class, (events, it) -> Effect().reply(it.replyTo(), events))
          .build();
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return (events, event) -> events.isEmpty() ? event : events + " " + event;
    }
  }
}

package io.troupe.traces;

import static java.nio.charset.StandardCharsets.UTF_8;

import bank.Wallet;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.opentelemetry.api.baggage.Baggage;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Context;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.traces.TracedEntities.Request;
import java.time.Duration;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.slf4j.LoggerFactory;

/**
 * A node of the bank for {@link TracesTest}. It carries out each line {@code ACTION NUMBER ENTITY}
 * of its input, and ends with the input. The number of a request decides its trace.
 */
final class TracedNode {
  static final Duration PATIENCE = Duration.ofMinutes(3);

  /** Fits into Artery's frame, but not with the baggage of a trace. */
  private static final String NEARLY_A_FRAME = "x".repeat(254 << 10);

  /** While set, wallets take payments and never finish them. */
  static volatile boolean isStalled;

  private final Config config;
  private ActorSystem<Void> system;

  private TracedNode(Config config) {
    this.config = config;
  }

  public static void main(String[] args) {
    TracedNode node =
        new TracedNode(ConfigFactory.parseString(args[0]).withFallback(ConfigFactory.load()));
    Scanner input = new Scanner(System.in, UTF_8);
    try {
      while (input.hasNext()) {
        node.carryOut(input.next(), Long.parseLong(input.next()), input.next());
      }
    } catch (Throwable failure) {
      fail(0, failure);
    }
    Runtime.getRuntime().halt(0);
  }

  /** Every fourth request has no trace, and must not get its neighbour's. */
  static String traceOf(long number) {
    return number % 4 == 0 ? "none" : "%032x".formatted(number);
  }

  static void seen(String step, long number) {
    LoggerFactory.getLogger("seen").info("{} {}", step, number);
  }

  private static void fail(long number, Throwable failure) {
    failure.printStackTrace();
    seen("failure", number);
  }

  private static EntityTypeKey<Request> type(String name) {
    return EntityTypeKey.create(Request.class, name);
  }

  private void carryOut(String action, long number, String entity) {
    switch (action) {
      case "start" -> start();
      case "stall" -> isStalled = true;
      case "stop" -> {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
        isStalled = false;
      }
      case "count" -> {
        ReplicatedSharding.get(system)
            .entityRefOnce(Wallet.TYPE, entity)
            .<Wallet.State>ask(Wallet.GetState::new, PATIENCE)
            .thenAccept(state -> seen("cents=" + centsIn(state), number));
      }
      default -> Caller.inTraceOf(number, () -> request(action, number, entity));
    }
    seen("done", number);
  }

  private static long centsIn(Wallet.State wallet) {
    return wallet.balance()
        + wallet.offers().values().stream().mapToLong(Wallet.Offered::cents).sum();
  }

  private void start() {
    system = ActorSystem.create(Behaviors.empty(), "bank", config);
    ClusterSharding.get(system)
        .init(Entity.of(type("pekko"), it -> TracedEntities.withEvents(it, true)));
    ReplicatedSharding troupe = ReplicatedSharding.get(system);
    troupe.init(Entity.of(type("events"), it -> TracedEntities.withEvents(it, false)));
    troupe.init(Entity.of(type("other-plugins"), it -> TracedEntities.withEvents(it, true)));
    troupe.init(Entity.of(type("state"), TracedEntities::withState));
    troupe.init(
        Entity.of(type("linger"), TracedEntities::lingering).withStopMessage(TracedEntities.STOP));
    troupe.init(
        Entity.of(Wallet.TYPE, it -> Wallet.create(it.getEntityId())),
        Wallet.EFFECTS
            .on(Wallet.PaidIn.class, (state, paid, out) -> onPayment(paid.cents()))
            .on(Wallet.Withdrawn.class, (state, taken, out) -> onPayment(taken.cents()))
            .on(Wallet.Offered.class, (state, offer, out) -> seen("offer", offer.cents())));
  }

  private static void onPayment(long number) {
    seen("handler", number);
    if (isStalled) {
      new CompletableFuture<Void>().join();
    }
  }

  private void request(String action, long number, String entity) {
    ReplicatedSharding troupe = ReplicatedSharding.get(system);
    if (action.equals("tell")) {
      troupe.entityRefFor(type("linger"), entity).tell(new Request(number, system.ignoreRef()));
      return;
    }
    EntityRef<Wallet.Command> wallet = troupe.entityRefOnce(Wallet.TYPE, entity, "key-" + number);
    CompletionStage<?> reply =
        switch (action) {
          case "large" ->
              troupe
                  .entityRefFor(type("events"), entity)
                  .<Long>ask(to -> new Request(number, to, NEARLY_A_FRAME), PATIENCE);
          case "pay" -> wallet.<Long>ask(to -> new Wallet.PayIn(number, to), PATIENCE);
          case "transfer" ->
              wallet.<String>askWithStatus(to -> new Wallet.Transfer("0", number, to), PATIENCE);
          default ->
              (action.equals("pekko") ? ClusterSharding.get(system) : troupe)
                  .entityRefFor(type(action), entity)
                  .<Long>ask(to -> new Request(number, to), PATIENCE);
        };
    // This callback runs on the thread that brings the reply.
    reply.whenCompleteAsync(
        (answer, failure) -> {
          if (failure == null) {
            seen("reply", number);
          } else {
            fail(number, failure);
          }
        },
        Runnable::run);
  }

  /** The only code that needs OpenTelemetry's API. */
  private static final class Caller {
    static void inTraceOf(long number, Runnable request) {
      SpanContext span =
          SpanContext.create(
              traceOf(number), "1".repeat(16), TraceFlags.getSampled(), TraceState.getDefault());
      Baggage baggage = Baggage.builder().put("note", "x".repeat(3 << 10)).build();
      Context traced = Context.root().with(Span.wrap(span)).with(baggage);
      (span.isValid() ? traced : Context.root()).wrap(request).run();
    }
  }
}

package io.troupe.bench.events;

import io.troupe.bench.events.Teller.Credited;
import io.troupe.sharding.ReplicatedSharding;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;

/** Asks with a key, and durable sends, to {@link Teller}s that nobody else uses. */
final class TellerCalls {

  private static final int TELLERS = 30;
  private static final int CALLS_FOR_A_REPEAT = 10;

  private final Application own;
  private final ClusterSharding sharding;
  private final String prefix;
  private final long[] counts = new long[TELLERS];

  TellerCalls(Application own, String prefix) {
    this.own = own;
    this.sharding = own.sharding();
    this.prefix = prefix + "-";
  }

  /** Some asks are repeated, without being timed, and must then store nothing. */
  TimedCall keyedAsks(int events) {
    return new TimedCall() {
      private String key = "";
      private List<Integer> ids = List.of();

      @Override
      public void before(int number) {
        if (number % CALLS_FOR_A_REPEAT == 1) {
          book((number - 1) % TELLERS, key, ids, 0).toCompletableFuture().join();
        }
        key = UUID.randomUUID().toString();
        ids = Order.randomIds(events);
      }

      @Override
      public CompletionStage<?> call(int number) {
        return book(number % TELLERS, key, ids, events);
      }
    };
  }

  private CompletionStage<Long> book(int teller, String key, List<Integer> ids, int newEvents) {
    EntityRef<Teller.Command> entity =
        sharding instanceof ReplicatedSharding troupe
            ? troupe.entityRefOnce(Teller.TYPE, prefix + teller, key)
            : sharding.entityRefFor(Teller.TYPE, prefix + teller);
    return counted(
        teller,
        newEvents,
        entity.ask(replyTo -> new Teller.Book(key, ids, replyTo), Accounts.ASK_TIMEOUT));
  }

  private CompletionStage<Long> counted(int teller, int newEvents, CompletionStage<Long> reply) {
    counts[teller] += newEvents;
    long expected = counts[teller];
    return own.answers().check(reply, newEvents, count -> count == expected);
  }

  /** A call ends when each receiver has stored its event. A second event of one send is wrong. */
  TimedCall sends(int receivers) {
    return new Sends(receivers);
  }

  private final class Sends implements TimedCall {

    private final int receivers;
    private final ActorRef<Credited> listener;
    private List<Credited> heard = new ArrayList<>();
    private CompletableFuture<List<Credited>> allHeard = new CompletableFuture<>();

    Sends(int receivers) {
      this.receivers = receivers;
      this.listener =
          own.system()
              .systemActorOf(
                  Behaviors.<Credited>receiveMessage(credited -> {
                    hear(credited);
                    return Behaviors.same();
                  }),
                  prefix + "listener",
                  Props.empty());
    }

    private synchronized void hear(Credited credited) {
      heard.add(credited);
      if (heard.size() == receivers) {
        allHeard.complete(heard);
        heard = new ArrayList<>();
      }
    }

    private synchronized CompletableFuture<List<Credited>> expectCredits() {
      allHeard = new CompletableFuture<>();
      return allHeard.orTimeout(Accounts.ASK_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    @Override
    public CompletionStage<?> call(int number) {
      int id = Order.randomId();
      int teller = number % TELLERS;
      List<String> to =
          IntStream.range(0, receivers)
              .mapToObj(i -> prefix + "receiver" + (id % TELLERS + i))
              .toList();
      Set<Credited> expected =
          to.stream().map(it -> new Credited(id, it)).collect(Collectors.toSet());
      CompletableFuture<List<Credited>> credits = expectCredits();
      Teller.Paid payment = new Teller.Paid(id, to, listener);
      CompletionStage<Long> paid =
          sharding
              .entityRefFor(Teller.TYPE, prefix + teller)
              .ask(replyTo -> new Teller.Pay(payment, replyTo), Accounts.ASK_TIMEOUT);
      return counted(teller, 1, paid)
          .thenComposeAsync(
              _ -> own.answers().check(credits, receivers, all -> Set.copyOf(all).equals(expected)),
              Runnable::run);
    }
  }
}

package io.troupe.bench.size;

import io.troupe.bench.driver.ClosedLoop;
import io.troupe.bench.driver.OpenLoop;
import io.troupe.bench.events.Requests;
import io.troupe.bench.size.Order.Command;
import io.troupe.bench.size.Order.Reply;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.japi.function.Function;

/** Asks the entities of a {@link Dataset}. An ask fails if its reply does not fit the dataset. */
final class Orders {
  private final ClusterSharding sharding;
  private final Dataset data;

  Orders(ClusterSharding sharding, Dataset data) {
    this.sharding = sharding;
    this.data = data;
    sharding.init(Entity.of(Order.TYPE, context -> Order.create(context.getEntityId())));
  }

  /** Has a random short entity store an event. In a large store, that entity sleeps. */
  CompletionStage<?> changeAny() {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    int entity = random.nextInt(data.longEntities(), data.entities());
    Document event = new Document(data.event(entity, random.nextInt()));
    return ask(entity, replyTo -> new Order.Change(event, replyTo));
  }

  ClosedLoop.Done wake(int from, int count) {
    AtomicInteger asked = new AtomicInteger();
    return ClosedLoop.run(
        1,
        () -> asked.get() < count,
        (_, _) -> ask(from + asked.getAndIncrement(), Order.Wake::new));
  }

  void warmUp(int from, int count, int seconds) {
    long endNanos = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
    for (int asked = 0; asked < count || System.nanoTime() - endNanos < 0; asked++) {
      int entity = from + asked % count;
      Requests.patiently(() -> ask(entity, Order.Wake::new)).toCompletableFuture().join();
    }
  }

  private CompletionStage<Reply> ask(int entity, Function<ActorRef<Reply>, Command> command) {
    return sharding
        .entityRefFor(Order.TYPE, Dataset.entityId(entity))
        .ask(command, OpenLoop.FAILED)
        .thenApplyAsync(reply -> checked(entity, reply), Runnable::run);
  }

  private Reply checked(int entity, Reply reply) {
    if (reply.sequenceNr() > data.eventsOf(entity)
        || reply.equals(
            new Reply(data.eventsOf(entity), Arrays.hashCode(data.recovered(entity))))) {
      return reply;
    }
    throw new IllegalStateException(
        Dataset.persistenceId(entity) + " has recovered another state: " + reply);
  }
}

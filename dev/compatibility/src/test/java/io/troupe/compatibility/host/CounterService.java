package io.troupe.compatibility.host;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Troupe;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import java.io.Serializable;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** A service of one node, whose data is in the working directory. It counts its own starts. */
public final class CounterService implements Callable<Long> {
  private static final EntityTypeKey<Add> TYPE = EntityTypeKey.create(Add.class, "INDEX");
  static final String SETTINGS =
      """
      pekko.logger-startup-timeout = 60s
      pekko.persistence.journal.plugin = troupe.sharding.journal
      pekko.persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
      troupe { node-id = node-1, data-dir = data, sharding.shards = 2 }
      """;

  private record Add(ActorRef<Long> replyTo) implements Serializable {}

  public static void main(String[] arguments) {
    System.out.println("the count is " + new CounterService().call());
  }

  /** Starts, adds one, stops, and returns the count. */
  @Override
  public Long call() {
    return count(ConfigFactory.load(ConfigFactory.parseString(SETTINGS)));
  }

  static long count(Config config) {
    Troupe.check("service", config);
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "service", config);
    try {
      init(system);
      return add(system);
    } finally {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().join();
    }
  }

  static void init(ActorSystem<?> system) {
    ReplicatedSharding.get(system)
        .init(Entity.of(TYPE, it -> new Counter(it.getEntityId())), DurableEffects.none(TYPE));
  }

  static long add(ActorSystem<?> system) {
    return ReplicatedSharding.get(system)
        .entityRefOnce(TYPE, "Işık")
        .ask(Add::new, Duration.ofSeconds(90))
        .toCompletableFuture()
        .join();
  }

  private static final class Counter extends EventSourcedBehavior<Add, Long, Long> {
    private Counter(String id) {
      super(PersistenceId.of(TYPE.name(), id));
    }

    @Override
    public Long emptyState() {
      return 0L;
    }

    @Override
    public CommandHandler<Add, Long, Long> commandHandler() {
      return (count, add) -> Effect().persist(1L).thenReply(add.replyTo(), sum -> sum);
    }

    @Override
    public EventHandler<Long, Long> eventHandler() {
      return Long::sum;
    }
  }
}

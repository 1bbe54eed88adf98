package io.troupe.compatibility.host;

import io.troupe.sharding.CommandComparison;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.testkit.cluster.TestCluster;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.concurrent.Callable;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/**
 * A service of two nodes, which talk through Troupe's own ports. One of its commands has values of
 * the JDK, whose classes outlive the service's class loader.
 */
public final class ClusteredService implements Callable<Long> {
  private static final EntityTypeKey<Book> TYPE = EntityTypeKey.create(Book.class, "Booking");
  private static final String SETTINGS =
      """
      pekko.persistence.journal.plugin = troupe.sharding.journal
      pekko.persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
      pekko.actor { allow-java-serialization = on, warn-about-java-serializer-usage = off }
      troupe.sharding { shards = 2, founding-nodes = [node-1] }
      """;

  private static final class Guest implements Serializable {
    private final List<Object> details = new ArrayList<>(List.of(new Date(0), Instant.EPOCH));

    @Override
    public boolean equals(Object other) {
      return other instanceof Guest guest && details.equals(guest.details);
    }

    @Override
    public int hashCode() {
      return details.hashCode();
    }
  }

  private record Book(List<Guest> guests, Date day, ActorRef<String> replyTo)
      implements Serializable {}

  /** Starts on new directories, adds one through each node, stops, and returns the count. */
  @Override
  public Long call() throws Exception {
    try (TestCluster cluster =
        TestCluster.in(Files.createTempDirectory(Path.of("."), "nodes").toAbsolutePath())
            .size(2)
            .settings(SETTINGS)
            .onStart(ClusteredService::init)
            .start()) {
      cluster.systems().forEach(ClusteredService::book);
      CounterService.add(cluster.system("node-1"));
      return CounterService.add(cluster.system("node-2"));
    }
  }

  private static void init(ActorSystem<?> system) {
    CounterService.init(system);
    ReplicatedSharding.get(system)
        .init(
            Entity.of(
                TYPE,
                any ->
                    Behaviors.receiveMessage(book -> {
                      book.replyTo().tell("booked");
                      return Behaviors.same();
                    })));
  }

  private static void book(ActorSystem<?> system) {
    CommandComparison.fieldsLeftOut(command(system.<String>ignoreRef()));
    ReplicatedSharding.get(system)
        .entityRefFor(TYPE, "anna")
        .<String>ask(ClusteredService::command, Duration.ofSeconds(90))
        .toCompletableFuture()
        .join();
  }

  private static Book command(ActorRef<String> replyTo) {
    return new Book(List.of(new Guest()), new Date(0), replyTo);
  }
}

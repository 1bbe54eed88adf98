package io.troupe.projection;

import static io.troupe.projection.Seen.tagged;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.testkit.multijvm.Waiting;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.journal.EventSeq;
import org.apache.pekko.persistence.journal.ReadEventAdapter;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.projection.Projection;
import org.apache.pekko.projection.ProjectionBehavior;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.eventsourced.EventEnvelope;
import org.apache.pekko.projection.javadsl.Handler;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import scala.jdk.javaapi.FutureConverters;

/** Projections of events that an adapter splits. Each test has an item of its own. */
@Tag("full")
class SplitEventsTest {
  private static ActorTestKit kit;
  private static ActorSystem<?> system;

  private final Seen seen = new Seen();

  /** Reads the quantity 10 as the six quantities from 10 to 15. */
  public static final class InSix implements ReadEventAdapter {
    @Override
    public EventSeq fromJournal(Object event, String manifest) {
      Cart.Added added = (Cart.Added) event;
      Object[] parts = new Object[6];
      for (int part = 0; part < parts.length; part++) {
        parts[part] = new Cart.Added(added.item(), added.quantity() + part);
      }
      return EventSeq.create(parts);
    }
  }

  @BeforeAll
  static void start() {
    String adapter =
        """
        troupe.sharding.journal {
          event-adapters.split = "%s"
          event-adapter-bindings { "%s" = split }
        }
        """
            .formatted(InSix.class.getName(), Cart.Added.class.getName());
    kit =
        ActorTestKit.create(
            ConfigFactory.parseString(adapter).withFallback(ConfigFactory.load("projection")));
    system = kit.system();
    Cart.init(system);
    Item.init(system);
  }

  @AfterAll
  static void stop() {
    kit.shutdownTestKit();
  }

  private static ActorRef<ProjectionBehavior.Command> run(Projection<?> projection) {
    return kit.spawn(ProjectionBehavior.create(projection));
  }

  private static CompletionStage<Done> count(EventEnvelope<Cart.Added> envelope) {
    Cart.Added added = envelope.event();
    return ReplicatedSharding.get(system)
        .entityRefOnce(Item.TYPE, added.item(), EventKeys.of("total", envelope))
        .ask(replyTo -> new Item.Count(added.quantity(), replyTo), Waiting.PATIENCE);
  }

  @Test
  void a_total_counts_each_part_once() {
    Cart.add(system, "anna", "tea", 10);

    for (String worker : List.of("first", "repeat")) {
      Seen counted = new Seen();
      run(
          ReplicatedProjection.atLeastOnce(
              ProjectionId.of("total", worker),
              tagged(system, "tea"),
              () ->
                  Handler.fromFunction(
                      it -> count(it).thenCompose(done -> counted.add(it.event().quantity())))));
      counted.awaitOnce(10, 15);

      assertThat(Item.total(system, "tea")).isEqualTo(10 + 11 + 12 + 13 + 14 + 15);
    }
  }

  @Test
  void each_part_has_its_own_key_in_a_query_by_slices() {
    Cart.add(system, "ben", "oil", 10);

    List<String> keys =
        Waiting.get(
            PersistenceQuery.get(system)
                .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER)
                .currentEventsBySlices("Cart", 0, 1023, Offset.noOffset())
                .filter(it -> it.persistenceId().equals("Cart|ben"))
                .map(it -> EventKeys.of("total", it))
                .runWith(Sink.seq(), system));

    assertThat(keys).hasSize(6).doesNotHaveDuplicates();
  }

  @Test
  void at_most_once_repeats_no_part_after_its_handler_has_failed() {
    Cart.add(system, "cara", "rum", 10);
    Cart.add(system, "dana", "rum", 20);

    run(
        ReplicatedProjection.atMostOnce(
            ProjectionId.of("rum", "all"),
            tagged(system, "rum"),
            () ->
                Handler.fromFunction(it -> {
                  boolean fails = it.event().quantity() == 11 && !seen.all.contains(11L);
                  CompletionStage<Done> noted = seen.add(it.event().quantity());
                  return fails ? CompletableFuture.failedStage(new Exception("planted")) : noted;
                })));

    Waiting.untilAsserted(() -> assertThat(seen.all).contains(25L));
    assertThat(seen.all).doesNotHaveDuplicates();
  }

  @Test
  void at_most_once_neither_repeats_nor_skips_a_part_in_an_orderly_stop() {
    Cart.add(system, "emma", "gin", 10);
    Cart.add(system, "finn", "gin", 16);
    CompletableFuture<Done> stopped = new CompletableFuture<>();
    Projection<?> projection =
        ReplicatedProjection.atMostOnce(
            ProjectionId.of("gin", "all"),
            tagged(system, "gin"),
            () ->
                Handler.fromFunction(
                    it -> seen.add(it.event().quantity()).thenCompose(noted -> stopped)));

    var first = projection.run(system);
    Waiting.untilAsserted(() -> assertThat(seen.all).containsExactly(10L));
    var ended = FutureConverters.asJava(first.stop());
    stopped.complete(Done.done());
    Waiting.get(ended);
    run(projection);

    seen.awaitOnce(10, 21);
  }
}

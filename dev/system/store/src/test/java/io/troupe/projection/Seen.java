package io.troupe.projection;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.sharding.spi.ProjectionStatus;
import io.troupe.sharding.spi.StoredProjections;
import io.troupe.testkit.multijvm.Waiting;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.eventsourced.EventEnvelope;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;
import org.apache.pekko.projection.javadsl.AtLeastOnceProjection;
import org.apache.pekko.projection.javadsl.Handler;
import org.apache.pekko.projection.javadsl.SourceProvider;

/** The quantities that handlers have got, with every repeat. */
final class Seen {
  final List<Long> all = new CopyOnWriteArrayList<>();

  static SourceProvider<Offset, EventEnvelope<Cart.Added>> tagged(
      ActorSystem<?> system, String tag) {
    return EventSourcedProvider.eventsByTag(system, ReplicatedReadJournal.IDENTIFIER, tag);
  }

  CompletionStage<Done> add(long quantity) {
    all.add(quantity);
    return CompletableFuture.completedFuture(Done.done());
  }

  Handler<EventEnvelope<Cart.Added>> handler() {
    return Handler.fromFunction(envelope -> add(envelope.event().quantity()));
  }

  /** Returns a projection that has the tag as its name. */
  AtLeastOnceProjection<Offset, EventEnvelope<Cart.Added>> byTag(
      ActorSystem<?> system, String tag) {
    return ReplicatedProjection.atLeastOnce(
        ProjectionId.of(tag, "all"), tagged(system, tag), this::handler);
  }

  /** Returns the projection of a range, which notes the events of one item. */
  AtLeastOnceProjection<?, ?> bySlices(ActorSystem<?> system, SliceRange range, String item) {
    return ReplicatedProjection.atLeastOnce(
        range.id(),
        EventSourcedProvider.<Cart.Added>eventsBySlices(
            system, ReplicatedReadJournal.IDENTIFIER, "Cart", range.min(), range.max()),
        () ->
            Handler.fromFunction(it ->
                it.getEvent().item().equals(item)
                    ? add(it.getEvent().quantity())
                    : CompletableFuture.completedFuture(Done.done())));
  }

  /** Waits for the quantities from {@code first} to {@code last}, each once, and no others. */
  void awaitOnce(long first, long last) {
    List<Long> wanted = LongStream.rangeClosed(first, last).boxed().toList();
    Waiting.untilAsserted(() -> assertThat(all).containsAll(wanted));
    assertThat(all).containsExactlyInAnyOrderElementsOf(wanted);
  }

  static List<ProjectionStatus> await(
      ActorSystem<?> system, String name, Predicate<ProjectionStatus> ofEach) {
    return Waiting.until(
        "the status of " + name,
        () ->
            Waiting.get(new StoredProjections(system).statusOfAll()).stream()
                .filter(it -> it.name().equals(name))
                .toList(),
        all -> !all.isEmpty() && all.stream().allMatch(ofEach));
  }

  static List<ProjectionStatus> awaitCaughtUp(ActorSystem<?> system, String name) {
    return await(system, name, it -> it.lag().filter(lag -> lag.waiting() == 0).isPresent());
  }
}

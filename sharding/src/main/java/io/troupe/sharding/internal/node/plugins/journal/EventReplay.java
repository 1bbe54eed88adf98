package io.troupe.sharding.internal.node.plugins.journal;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.base.pekko.FailedRecovery;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadEvents;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import org.apache.pekko.Done;
import org.apache.pekko.persistence.PersistentRepr;

/**
 * Reads the events of one id page by page. Fails if some are deleted between two pages, or if the
 * replay would pass over a mend.
 *
 * @param run of the actor that has taken the id over; 0 for a reader that has not
 * @param consumer gets the events where users' code runs; if it throws, the replay fails
 * @param room is asked after each page, and completes when the next one may be decoded
 */
record EventReplay(
    Plugins plugins,
    EventCodec codec,
    String id,
    long run,
    Consumer<PersistentRepr> consumer,
    BooleanSupplier isAbandoned,
    Supplier<CompletionStage<?>> room) {
  /**
   * An actor that got each event at once would fall asleep before the next. But with a slow
   * serializer, a whole page could take longer than the actor waits for an event.
   */
  private static final int DECODED_TOGETHER = 16;

  private static final CompletionStage<Done> DONE =
      CompletableFuture.completedStage(Done.getInstance());

  /**
   * Reads up to {@code max} events between inclusive bounds.
   *
   * @param endsWithEvent whether {@code to} is known to be the number of an event
   */
  CompletionStage<Done> read(long from, long to, long max, boolean endsWithEvent) {
    return read(from, to, max, endsWithEvent, page -> {});
  }

  /**
   * Reads as {@link #read} does, for an actor whose id another one may change meanwhile. Fails if
   * the first of these events have been deleted since the actor's claim.
   *
   * @param deletedTo the last event that was deleted at that time
   */
  CompletionStage<Done> readAsGuest(
      long from, long to, long max, boolean endsWithEvent, long deletedTo) {
    return read(
        from,
        to,
        max,
        endsWithEvent,
        page -> {
          if (lastBefore(page, to) > Math.max(from - 1, deletedTo)) {
            throw new JournalException.Unavailable(
                "the entity of %s has deleted events while this actor recovered; the actor must start again"
                    .formatted(Printable.of(id)));
          }
        });
  }

  /** Returns the number of the event before a first page, of events up to {@code to}. */
  private long lastBefore(Page page, long to) {
    return page.getItemsCount() == 0 ? to : codec.previous(page.getItems(0).getBytes());
  }

  /**
   * Reads as {@link #read} does, but fails if the first of these events are deleted.
   *
   * @param to the highest sequence number of the id
   * @param acceptsEmptied whether a replay from the first event may find no event at all
   */
  CompletionStage<Done> readWhole(long from, long to, long max, boolean acceptsEmptied) {
    return read(
        from,
        to,
        max,
        /* endsWithEvent= */ true,
        page -> {
          boolean isEmpty = page.getItemsCount() == 0;
          long before = lastBefore(page, to);
          if (before >= from && !(isEmpty && from <= 1 && acceptsEmptied)) {
            throw new IllegalStateException(
                ("its events %d to %d are deleted, and no snapshot stands for them: bring its"
                        + " snapshots into troupe.sharding.snapshot-store, and use that plugin")
                    .formatted(from, before));
          }
        });
  }

  private CompletionStage<Done> read(
      long from, long to, long max, boolean endsWithEvent, Consumer<Page> check) {
    return max <= 0 || from > to || to <= 0
        ? DONE
        : take(fetch(from, to), from, to, max, endsWithEvent, check);
  }

  private CompletionStage<Page> fetch(long from, long to) {
    ReadEvents.Builder which =
        ReadEvents.newBuilder().setPersistenceId(id).setFrom(from).setTo(to).setRun(run);
    return plugins.read(id, Query.newBuilder().setEvents(which), isAbandoned);
  }

  /** Passes on the events of a page, and then those of the following pages. */
  private CompletionStage<Done> take(
      CompletionStage<Page> fetched,
      long from,
      long to,
      long max,
      boolean endsWithEvent,
      Consumer<Page> check) {
    return fetched.thenComposeAsync(
        page -> {
          if (page.getMendedAt() >= Math.max(1, from) && page.getMendedAt() <= to) {
            throw new SkippedMendException(page.getMendedAt());
          }
          check.accept(page);
          int count = page.getItemsCount();
          if (page.getIsEnd() || count >= max || page.getItems(count - 1).getNumber() >= to) {
            passOn(page, max);
            return DONE;
          }
          long last = page.getItems(count - 1).getNumber();
          // The shard reads while this page is decoded. But a single event may take much memory.
          CompletionStage<Page> ahead = count > 1 ? fetch(last + 1, to) : null;
          passOn(page, max);
          return room.get()
              .thenCompose(_ ->
                  take(
                      ahead == null ? fetch(last + 1, to) : ahead,
                      last + 1,
                      to,
                      max - count,
                      endsWithEvent,
                      following -> requireFollows(following, last, endsWithEvent)));
        },
        plugins.executor());
  }

  private void passOn(Page page, long max) {
    page.getItemsList().stream()
        .limit(max)
        .gather(Gatherers.windowFixed(DECODED_TOGETHER))
        .forEach(this::passOn);
  }

  private void passOn(List<Item> items) {
    List<PersistentRepr> decoded = new ArrayList<>();
    try {
      items.stream()
          .takeWhile(_ -> !isAbandoned.getAsBoolean())
          .forEach(item ->
              markingFailure(
                  item.getNumber(), () -> decoded.add(codec.decode(id, item.getBytes()))));
    } finally { // the events before an unreadable one are passed on, too
      decoded.stream()
          .takeWhile(_ -> !isAbandoned.getAsBoolean())
          .forEach(event -> markingFailure(event.sequenceNr(), () -> consumer.accept(event)));
    }
  }

  private static void markingFailure(long sequenceNr, Runnable step) {
    try {
      step.run();
    } catch (Throwable thrown) {
      FailedRecovery.markUnreadable(thrown, FailedRecovery.Step.EVENT, sequenceNr);
      throw thrown;
    }
  }

  private void requireFollows(Page page, long lastRead, boolean endsWithEvent) {
    boolean hasGap =
        page.getItemsCount() == 0
            ? endsWithEvent
            : codec.previous(page.getItems(0).getBytes()) != lastRead;
    if (hasGap) {
      throw new JournalException.Unavailable(
          "events of %s were deleted during its recovery; the actor must start again"
              .formatted(id));
    }
  }
}

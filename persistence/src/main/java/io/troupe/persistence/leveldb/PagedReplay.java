package io.troupe.persistence.leveldb;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.internal.pekko.RecoveryMessages;
import io.troupe.persistence.plugin.GuardedReplay;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Reads the events of a recovery page by page, as fast as the actor takes them. Each page is a
 * replay by Pekko, with its event adapters and its replay filter. One page is read at a time.
 */
final class PagedReplay {
  private static final int PAGE_EVENTS = 256;

  private final RecoveryMessages.Replay request;
  private final GuardedReplay replay;
  private final LongSupplier deletedTo;
  private final BiConsumer<RecoveryMessages.Replay, Consumer<Object>> journal;

  /** The sequence number at which the present page begins. */
  private volatile long first;

  private volatile long lastSent;

  /** The highest sequence number when the first page was read; -1 until then. */
  private volatile long highest = -1;

  /**
   * @param deletedTo gives the sequence number up to which the id's events are deleted now
   * @param journal replays a page to a consumer; it is called on any thread
   */
  PagedReplay(
      RecoveryMessages.Replay request,
      GuardedReplay replay,
      LongSupplier deletedTo,
      BiConsumer<RecoveryMessages.Replay, Consumer<Object>> journal) {
    this.request = request;
    this.replay = replay;
    this.deletedTo = deletedTo;
    this.journal = journal;
  }

  void start() {
    try {
      first = Math.max(request.from(), deletedTo.getAsLong() + 1);
      read(request.to());
    } catch (RuntimeException failure) {
      replay.send(RecoveryMessages.replayFailed(failure));
    }
  }

  private void read(long to) {
    journal.accept(
        new RecoveryMessages.Replay(
            request.actor(), request.persistenceId(), first, to, PAGE_EVENTS),
        this::onMessage);
  }

  private void onMessage(Object message) {
    if (RecoveryMessages.isReplayedEvent(message)) {
      lastSent = RecoveryMessages.eventOf(message).sequenceNr();
      replay.send(message);
    } else if (RecoveryMessages.isReplayFailure(message)) {
      replay.send(message);
    } else {
      try {
        onEndOfPage(RecoveryMessages.highestOf(message));
      } catch (RuntimeException failure) {
        replay.send(RecoveryMessages.replayFailed(failure));
      }
    }
  }

  /** Adapters may have dropped every event of a page, so its end follows from its size too. */
  private void onEndOfPage(long highestNow) {
    if (highest < 0) {
      highest = highestNow;
    } else if (deletedTo.getAsLong() >= first) {
      throw new JournalException.Unavailable(
          "events of %s were deleted during its recovery; the actor must start again"
              .formatted(request.persistenceId()));
    }
    long to = Math.min(request.to(), highest);
    long read = Math.max(lastSent, first - 1 + PAGE_EVENTS);
    if (read >= to || first > to) {
      replay.send(RecoveryMessages.replayEnded(highest));
    } else if (!replay.isAbandoned()) {
      first = read + 1;
      replay.whenRoom().thenRun(() -> read(to));
    }
  }
}

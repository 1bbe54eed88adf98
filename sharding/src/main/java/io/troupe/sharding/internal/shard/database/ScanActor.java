package io.troupe.sharding.internal.shard.database;

import io.troupe.actors.spi.BackgroundWork;
import io.troupe.actors.spi.Pace;
import io.troupe.persistence.JournalException;
import io.troupe.sharding.internal.base.StoreSettings;
import java.io.IOException;
import java.time.Duration;
import org.apache.pekko.actor.DeadLetterSuppression;
import org.apache.pekko.actor.NoSerializationVerificationNeeded;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the shards' database in the background, one file at a time, to find damage where nobody
 * reads. It should be found while the other replicas are whole. Blocks on files.
 */
public final class ScanActor {
  private static final Logger LOG = LoggerFactory.getLogger(ScanActor.class);

  /** The pause after the start, and while the database is not open. */
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** The pause after a file could not be read. */
  private static final Duration ERROR_PAUSE = Duration.ofSeconds(30);

  /** The messages to this actor. */
  sealed interface Event {}

  /** The scan's rate allows the next file. */
  private record Next() implements Event {}

  private record Turn(Runnable end)
      implements Event, DeadLetterSuppression, NoSerializationVerificationNeeded {}

  private final ShardDatabase database;
  private final StoreSettings settings;
  private final TimerScheduler<Event> timers;

  private ScanActor(ShardDatabase database, StoreSettings settings, TimerScheduler<Event> timers) {
    this.database = database;
    this.settings = settings;
    this.timers = timers;
  }

  public static Behavior<Event> create(ShardDatabase database, StoreSettings settings, Pace pace) {
    return Behaviors.withTimers(timers -> {
      ScanActor scan = new ScanActor(database, settings, timers);
      timers.startSingleTimer(new Next(), PAUSE);
      return Behaviors.receive((context, event) -> {
        if (event instanceof Turn turn) {
          scan.onTurn(turn);
        } else {
          ActorRef<Event> self = context.getSelf();
          pace.turn(BackgroundWork.SCANS).thenAccept(end -> self.tell(new Turn(end)));
        }
        return Behaviors.same();
      });
    });
  }

  private void onTurn(Turn turn) {
    timers.startSingleTimer(new Next(), database.inUse().map(this::verifyNext).orElse(PAUSE));
    turn.end().run();
  }

  /** Returns the pause before the next file. */
  private Duration verifyNext(Opening opening) {
    try {
      long bytes = database.guarded(opening, opening.database()::verifyNext);
      return bytes == 0
          ? settings.scanInterval()
          : Duration.ofSeconds(bytes).dividedBy(settings.scanBytesPerSecond());
    } catch (JournalException reported) {
      return PAUSE;
    } catch (IOException failed) {
      if (opening.failure().isEmpty()) {
        LOG.warn(
            "The shards' database was not verified in full; check the disk: {}", failed.toString());
      }
      return ERROR_PAUSE;
    }
  }
}

package io.troupe.sharding.internal.shard.database;

import io.troupe.persistence.JournalException;
import io.troupe.sharding.internal.common.StoreSettings;
import java.io.IOException;
import java.time.Duration;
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

  /** The only message to this actor: it is time for the next file. */
  record Next() {}

  private final ShardDatabase database;
  private final StoreSettings settings;
  private final TimerScheduler<Next> timers;

  private ScanActor(ShardDatabase database, StoreSettings settings, TimerScheduler<Next> timers) {
    this.database = database;
    this.settings = settings;
    this.timers = timers;
  }

  public static Behavior<Next> create(ShardDatabase database, StoreSettings settings) {
    return Behaviors.withTimers(
        timers -> {
          ScanActor scan = new ScanActor(database, settings, timers);
          timers.startSingleTimer(new Next(), PAUSE);
          return Behaviors.receiveMessage(next -> scan.onNext());
        });
  }

  private Behavior<Next> onNext() {
    timers.startSingleTimer(new Next(), database.inUse().map(this::verifyNext).orElse(PAUSE));
    return Behaviors.same();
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

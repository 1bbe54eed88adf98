package io.troupe.bench.events;

import io.troupe.sharding.AlreadyHandledException;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Callers' keys that expire together. They are imported, as only a file can say when a key expires.
 */
final class ExpiringKeys {
  /** A replica keeps each key for ten minutes. The rest is for the import. */
  static final Duration LIFE = Duration.ofMinutes(11);

  private static final String TYPE = "Keyed";
  private static final String KEY = "request";

  /** The keys of the first entities expire last. So many are likely to reach every shard. */
  private static final int PROBES = 128;

  private final Alarms entities;
  private int expiredProbes;

  ExpiringKeys(ActorSystem<?> system) {
    this.entities = new Alarms(system, TYPE);
  }

  void startType() {
    entities.startWithTimers(/* isFailing= */ false);
  }

  /** Writes a file for an import, with one key for each of so many entities. */
  @SuppressWarnings("InlineFormatString") // the lines are too long to stand in the calls
  static void write(Path file, int count, long expiresMillis) throws IOException {
    String key =
        "{'kind':'key','id':'%s|%d','key':'%s','fingerprint':'0','digest':{'by':'none'},'persisted':true,'expires':%d}";
    String end =
        "{'kind':'end','histories':0,'events':0,'snapshots':0,'states':0,'remembered':0,'keys':%d,'sends':0,'timers':0}";
    try (Writer out = Files.newBufferedWriter(file)) {
      out.write(line("{'format':'troupe-export','version':3}"));
      for (int entity = 0; entity < count; entity++) {
        out.write(
            line(key.formatted(TYPE, entity, KEY, expiresMillis + (entity < PROBES ? 1 : 0))));
      }
      out.write(line(end.formatted(count)));
    }
  }

  private static String line(String json) {
    return json.replace('\'', '"') + "\n";
  }

  /** Returns whether the last keys are gone: a command with such a key takes effect again. */
  boolean haveExpired() {
    try {
      for (; expiredProbes < PROBES; expiredProbes++) {
        entities.noteOnce(expiredProbes, KEY).toCompletableFuture().join();
      }
      return true;
    } catch (CompletionException failed) {
      if (failed.getCause() instanceof AlreadyHandledException) {
        return false;
      }
      throw failed;
    }
  }
}

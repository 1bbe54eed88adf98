package io.troupe.sharding.internal.shard.machine.rows;

import io.troupe.sharding.internal.base.RowLimits;
import io.troupe.sharding.internal.proto.rows.CallsOfKind;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.PauseCalls;
import io.troupe.sharding.internal.proto.rows.PausedCalls;
import io.troupe.sharding.internal.proto.rows.StoredCalls;
import io.troupe.sharding.internal.shard.machine.storage.Digest;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.RowKeys;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Keeps the number of a shard's calls of each kind, and the kinds that are paused. */
public final class CallKinds {
  /**
   * The exception that marks a restore's pause of all calls. No kind of call can have this name.
   * Pausing or resuming all calls removes it with the other exceptions.
   */
  public static final String RESTORED = "(restored)";

  private final RowKeys keys;
  private final Overlay overlay;
  private final Digest digest;
  private final DueFeed feed;
  private final Map<String, CallsOfKind> counts = new TreeMap<>();
  private PausedCalls paused = PausedCalls.getDefaultInstance();
  private @Nullable StoredCalls summary;

  CallKinds(RowKeys keys, Overlay overlay, Digest digest, DueFeed feed) {
    this.keys = keys;
    this.overlay = overlay;
    this.digest = digest;
    this.feed = feed;
  }

  public static boolean isPaused(PausedCalls paused, String kind) {
    return paused.getAll() != paused.getExceptionsList().contains(kind);
  }

  /** Returns the kinds that are paused or resumed by name. */
  public static List<String> namedIn(PausedCalls paused) {
    return paused.getExceptionsList().stream().filter(kind -> !kind.equals(RESTORED)).toList();
  }

  boolean isPaused(String kind) {
    return isPaused(paused, kind);
  }

  boolean isAnyPaused() {
    return paused.getAll() || paused.getExceptionsCount() > 0;
  }

  /** Takes what is stored. */
  void read() {
    counts.clear();
    overlay.startingWith(keys.callsOf("")).values().stream()
        .map(value -> Overlay.parse(value, CallsOfKind.parser()))
        .forEach(count -> counts.put(count.getKind(), count));
    setPaused(
        overlay
            .get(keys.pausedCalls(), PausedCalls.parser())
            .orElse(PausedCalls.getDefaultInstance()));
  }

  /** The leader hears of a pause before it hears of any later call. */
  private void setPaused(PausedCalls now) {
    paused = now;
    summary = null;
    feed.publish(now);
  }

  /** Returns false, and changes nothing, if there would be too many exceptions. */
  boolean apply(PauseCalls command) {
    boolean pauses = !command.getResumes();
    boolean isForAll = command.getKind().isEmpty();
    Set<String> exceptions = new TreeSet<>(paused.getExceptionsList());
    if (isForAll) {
      exceptions.clear();
    } else if (pauses == paused.getAll()) {
      exceptions.remove(command.getKind());
    } else {
      exceptions.add(command.getKind());
    }
    if (exceptions.size() > RowLimits.MAX_KINDS_OF_CALL) {
      return false;
    }
    setPaused(
        PausedCalls.newBuilder()
            .setVersion(paused.getVersion() + 1)
            .setAll(isForAll ? pauses : paused.getAll())
            .addAllExceptions(exceptions)
            .build());
    digest.add(paused.toByteArray());
    overlay.put(keys.pausedCalls(), paused);
    return true;
  }

  /** Counts a delivery that has come, with 1, or gone, with -1, if it is a call. */
  void count(Delivery delivery, int difference) {
    if (!delivery.hasCall()) {
      return;
    }
    String kind = delivery.getCall().getKind();
    CallsOfKind before = counts.getOrDefault(kind, CallsOfKind.getDefaultInstance());
    CallsOfKind after =
        CallsOfKind.newBuilder()
            .setKind(kind)
            .setWaiting(before.getWaiting() + difference)
            .setFailing(before.getFailing() + (delivery.getFailures() == 0 ? 0 : difference))
            .build();
    if (after.getWaiting() > 0) {
      counts.put(kind, after);
      overlay.put(keys.callsOf(kind), after);
    } else {
      counts.remove(kind);
      overlay.delete(keys.callsOf(kind));
    }
    summary = null;
  }

  StoredCalls summary() {
    if (summary == null) {
      summary =
          StoredCalls.newBuilder()
              .setPaused(paused)
              .addAllKinds(counts.values().stream().limit(RowLimits.MAX_KINDS_OF_CALL).toList())
              .setWaiting(counts.values().stream().mapToLong(CallsOfKind::getWaiting).sum())
              .build();
    }
    return summary;
  }
}

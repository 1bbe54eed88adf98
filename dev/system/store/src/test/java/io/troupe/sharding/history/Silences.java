package io.troupe.sharding.history;

import io.troupe.sharding.history.Probes.Silence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The times in which some node had no answer from some entity, although it kept asking.
 *
 * @param all by their beginnings; those that still last end at {@code nowNanos}
 */
record Silences(List<Silence> all, long nowNanos) {
  /** Service is back when it has lasted so long. A lease lets a doomed leader answer for less. */
  static final Duration STEADY = Duration.ofSeconds(3);

  /**
   * Finds the silences of some nodes.
   *
   * @param notes in the order of time, all of them between {@code startNanos} and {@code nowNanos}
   * @param entities how many each node asks
   * @param shortest shorter times between two answers are no silence
   */
  static Silences of(
      List<Note> notes,
      List<String> nodes,
      int entities,
      Duration shortest,
      long startNanos,
      long nowNanos) {
    Map<Long, String> entityOfProcess = new HashMap<>();
    Map<String, Long> answeredNanos = new HashMap<>();
    List<Silence> gaps = new ArrayList<>();
    for (Note note : notes) {
      if (note.isInvocation()) {
        entityOfProcess.put(note.process(), note.entity());
      } else if (nodes.contains(note.client())) {
        String pair = note.client() + " " + entityOfProcess.get(note.process());
        gaps.add(new Silence(answeredNanos.getOrDefault(pair, startNanos), note.atNanos()));
        answeredNanos.put(pair, note.atNanos());
      }
    }
    answeredNanos.values().forEach(last -> gaps.add(new Silence(last, nowNanos)));
    if (answeredNanos.size() < nodes.size() * entities) {
      gaps.add(new Silence(startNanos, nowNanos));
    }
    return new Silences(
        gaps.stream()
            .filter(gap -> gap.millis() >= shortest.toMillis())
            .sorted(Comparator.comparingLong(Silence::fromNanos))
            .toList(),
        nowNanos);
  }

  /** Returns the first time from {@code sinceNanos} on at which steady service began. */
  OptionalLong endAfter(long sinceNanos) {
    long endNanos = sinceNanos;
    for (Silence silence : all) {
      if (silence.fromNanos() - endNanos < STEADY.toNanos()) {
        endNanos = Math.max(endNanos, silence.toNanos());
      }
    }
    return nowNanos - endNanos >= STEADY.toNanos()
        ? OptionalLong.of(endNanos)
        : OptionalLong.empty();
  }

  /** Returns the longest silence that has ended after that time, or still lasts. */
  Duration longestAfter(long sinceNanos) {
    return Duration.ofMillis(
        all.stream()
            .filter(silence -> silence.toNanos() > sinceNanos)
            .mapToLong(Silence::millis)
            .max()
            .orElse(0));
  }
}

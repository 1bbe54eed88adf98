package io.troupe.sharding.internal.migration.copy.core;

import io.troupe.sharding.internal.migration.export.JsonLine;
import io.troupe.sharding.internal.node.job.RefusedIdException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The ids that a copy leaves alone, and why. Thread-safe. */
public final class Refusals {
  /** With more of them, the destination is probably the wrong one. */
  private static final int MAX_IDS = 1_000;

  private final TreeMap<String, String> reasons = new TreeMap<>();
  private final Set<String> leftOut = new HashSet<>();
  private final String adviceIfTooMany;

  public Refusals() {
    this("If some entity types have moved already, choose the others with --type");
  }

  public Refusals(String adviceIfTooMany) {
    this.adviceIfTooMany = adviceIfTooMany;
  }

  /**
   * Does some work for an id, and notes if that refuses it.
   *
   * @throws IllegalStateException if too many ids are refused
   */
  public void unlessRefused(String id, Runnable work) {
    try {
      if (!has(id)) {
        work.run();
      }
    } catch (RefusedIdException refused) {
      add(id, String.valueOf(refused.getMessage()));
    } catch (ErasedIdException _) {
      leaveOut(id);
    }
  }

  public synchronized boolean has(String id) {
    return reasons.containsKey(id) || leftOut.contains(id);
  }

  /** Has an erased id left alone. That is no refusal, and only the erasures limit their number. */
  public synchronized void leaveOut(String id) {
    leftOut.add(id);
  }

  public synchronized boolean isLeftOut(String id) {
    return leftOut.contains(id);
  }

  public synchronized int leftOutCount() {
    return leftOut.size();
  }

  public synchronized void add(String id, String why) {
    if (reasons.size() == MAX_IDS && !reasons.containsKey(id)) {
      Map.Entry<String, String> first = reasons.firstEntry();
      throw new IllegalStateException(
          "more than %d ids are refused, such as %s: %s. %s"
              .formatted(
                  MAX_IDS, JsonLine.shown(first.getKey()), first.getValue(), adviceIfTooMany));
    }
    reasons.put(id, why);
  }

  public synchronized SortedMap<String, String> all() {
    return new TreeMap<>(reasons);
  }
}

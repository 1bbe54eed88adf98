package io.troupe.sharding.internal.cluster.health;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Describes the shards that are served but lack a replica. Pure.
 *
 * @param shards the replicas of each such shard
 * @param total the number of all shards of the store
 */
record DegradedShards(List<Replicas> shards, int total) {
  private static final List<String> NUMBERS =
      List.of("none", "one", "two", "three", "four", "five", "six", "seven");

  /** The numbers of the healthy replicas of a shard, and of all its replicas. */
  record Replicas(int healthy, int all) {}

  /** Returns a sentence without its full stop; empty if no shard lacks a replica. */
  Optional<String> sentence() {
    if (shards.isEmpty()) {
      return Optional.empty();
    }
    Replicas fewest = Collections.min(shards, Comparator.comparingInt(Replicas::healthy));
    return Optional.of(
        "%s with %s%s of %s replicas"
            .formatted(
                subject(),
                shards.stream().allMatch(fewest::equals) ? "" : "as few as ",
                inWords(fewest.healthy()),
                inWords(fewest.all())));
  }

  private String subject() {
    if (shards.size() == total) {
      return total == 1 ? "The only shard is served," : "All " + total + " shards are served,";
    }
    return shards.size()
        + " of "
        + total
        + " shards "
        + (shards.size() == 1 ? "is" : "are")
        + " served";
  }

  private static String inWords(int number) {
    return number < NUMBERS.size() ? NUMBERS.get(number) : Integer.toString(number);
  }
}

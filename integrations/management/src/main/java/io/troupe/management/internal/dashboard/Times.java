package io.troupe.management.internal.dashboard;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Durations in buckets. Unlike quantiles, the buckets of several nodes can be added up.
 *
 * @param buckets those that are not empty, the shortest times first
 */
record Times(List<Bucket> buckets) {
  static final Times NONE = new Times(List.of());

  /**
   * The number of times between two bounds in milliseconds. Beyond the last bound, both are that.
   */
  record Bucket(double from, double to, long count) {}

  Times plus(Times other) {
    Map<Double, Bucket> sums = new TreeMap<>();
    Stream.concat(buckets.stream(), other.buckets.stream())
        .forEach(it ->
            sums.merge(
                it.from(), it, (a, b) -> new Bucket(a.from(), a.to(), a.count() + b.count())));
    return new Times(List.copyOf(sums.values()));
  }

  /** Estimates a quantile within its bucket, as Prometheus does. Empty if nothing was timed. */
  Optional<Double> quantile(double quantile) {
    double rank = quantile * buckets.stream().mapToLong(Bucket::count).sum();
    for (Bucket bucket : buckets) {
      double count = (double) bucket.count();
      if (rank <= count) {
        return Optional.of(bucket.from() + (bucket.to() - bucket.from()) * rank / count);
      }
      rank -= count;
    }
    return Optional.empty();
  }
}

package io.troupe.bench.events;

import io.troupe.bench.driver.Release;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One of those who take turns in a {@link Contest}.
 *
 * @param option its name in {@code --stores}
 * @param title its name in the report
 */
record Contestant(String option, String title, Deployment deployment) {
  static final Contestant TROUPE =
      new Contestant("troupe", "Troupe", new Deployment(Store.TROUPE, 3, 0));
  static final Contestant MANY_SHARDS =
      new Contestant("troupe-127", "127 shards", new Deployment(Store.TROUPE, 3, 0, 127));
  static final Contestant PG3 =
      new Contestant("postgresql-3", "PG3", new Deployment(Store.POSTGRESQL, 3, 2));
  static final Contestant PG1 =
      new Contestant("postgresql", "PG1", new Deployment(Store.POSTGRESQL, 1, 0));

  /** Has no store, so it only takes part without requests. */
  static final Contestant SHARDING =
      new Contestant("sharding", "Cluster Sharding", new Deployment(Store.NONE, 3, 0));

  private static final List<Contestant> NAMED = List.of(TROUPE, MANY_SHARDS, PG3, PG1);

  /** Returns the names that {@code --stores} takes beside other builds. */
  static List<String> names() {
    return NAMED.stream().map(Contestant::option).toList();
  }

  /** Returns the contestant of a name or of another build. */
  static Optional<Contestant> of(String option) {
    return Release.isOtherBuild(option)
        ? Optional.of(new Contestant(option, Release.title(option), TROUPE.deployment))
        : Stream.concat(NAMED.stream(), Stream.of(SHARDING))
            .filter(named -> named.option.equals(option))
            .findAny();
  }
}

package io.troupe.bench.events;

import io.troupe.bench.driver.Release;
import java.util.List;
import java.util.Optional;

/**
 * One of those who take turns in a {@link Contest}.
 *
 * @param option its name in {@code --stores}
 * @param title its name in the report
 */
record Contestant(String option, String title, Deployment deployment) {
  private static final Contestant TROUPE =
      new Contestant("troupe", "Troupe", new Deployment(Store.TROUPE, 3, 0));
  private static final Contestant POSTGRESQL =
      new Contestant("postgresql", "PostgreSQL", new Deployment(Store.POSTGRESQL, 3, 2));

  private static final List<Contestant> NAMED = List.of(TROUPE, POSTGRESQL);

  /** Returns the names that {@code --stores} takes beside other builds. */
  static List<String> names() {
    return NAMED.stream().map(Contestant::option).toList();
  }

  /** Returns the contestant of a name or of another build. */
  static Optional<Contestant> of(String option) {
    return Release.isOtherBuild(option)
        ? Optional.of(new Contestant(option, Release.title(option), TROUPE.deployment))
        : NAMED.stream().filter(named -> named.option.equals(option)).findAny();
  }
}

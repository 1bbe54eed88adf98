package io.troupe.bench.events;

import java.util.List;
import java.util.Optional;

/**
 * One of those who take turns in {@link EventsBenchmark}.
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

  /** The release that Troupe is compared with unless another is named. */
  static final Contestant RELEASE = release("58752d80");

  private static final List<Contestant> NAMED =
      List.of(
          TROUPE,
          MANY_SHARDS,
          PG3,
          PG1,
          new Contestant(
              "nothing-3", "three nodes without a store", new Deployment(Store.NOTHING, 3, 0)),
          new Contestant(
              "nothing", "one node without a store", new Deployment(Store.NOTHING, 1, 0)));

  /** Returns the names that {@code --stores} takes beside commits. */
  static List<String> names() {
    return NAMED.stream().map(Contestant::option).toList();
  }

  /** Returns the contestant of a name or of a commit's hash. */
  static Optional<Contestant> of(String option) {
    return isCommit(option)
        ? Optional.of(release(option))
        : NAMED.stream().filter(named -> named.option.equals(option)).findAny();
  }

  private static boolean isCommit(String option) {
    return option.matches("[0-9a-f]{7,40}");
  }

  private static Contestant release(String commit) {
    return new Contestant(commit, "`" + commit + "`", TROUPE.deployment);
  }

  /** Returns whether this is Troupe as it was at an earlier commit. */
  boolean isRelease() {
    return isCommit(option);
  }
}

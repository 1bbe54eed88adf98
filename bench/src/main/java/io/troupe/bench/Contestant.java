package io.troupe.bench;

import io.troupe.bench.events.Deployment;
import io.troupe.bench.events.Store;
import java.util.Arrays;
import java.util.List;

/** Those who take turns in {@link EventsBenchmark}. */
enum Contestant {
  TROUPE("troupe", "Troupe"),
  RELEASE(Release.COMMIT, "`" + Release.COMMIT + "`"),
  PG3("postgresql-3", "PG3"),
  PG1("postgresql", "PG1"),
  NOTHING_3("nothing-3", "three nodes without a store"),
  NOTHING("nothing", "one node without a store");

  private final String option;
  private final String title;

  Contestant(String option, String title) {
    this.option = option;
    this.title = title;
  }

  /** Returns the values that {@code --stores} takes. */
  static List<String> options() {
    return Arrays.stream(values()).map(Contestant::option).toList();
  }

  static Contestant ofOption(String option) {
    return values()[options().indexOf(option)];
  }

  String option() {
    return option;
  }

  /** Returns the name in the report. */
  String title() {
    return title;
  }

  Deployment deployment() {
    return switch (this) {
      case TROUPE, RELEASE -> new Deployment(Store.TROUPE, 3, 0);
      case PG3 -> new Deployment(Store.POSTGRESQL, 3, 2);
      case PG1 -> new Deployment(Store.POSTGRESQL, 1, 0);
      case NOTHING_3 -> new Deployment(Store.NOTHING, 3, 0);
      case NOTHING -> new Deployment(Store.NOTHING, 1, 0);
    };
  }
}

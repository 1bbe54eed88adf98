package io.troupe.sharding.internal.cluster.fitness;

/** The newest {@link Fitness} that this node knows. Thread-safe. */
public final class FitnessView {
  private volatile Fitness newest = Fitness.ALL_FIT;
  private volatile Runnable watcher = () -> {};

  FitnessView() {}

  public Fitness now() {
    return newest;
  }

  /** Tells a watcher, in place of an earlier one, whenever this node's handicap has grown. */
  public void onHandicap(Runnable newWatcher) {
    watcher = newWatcher;
  }

  /** Called by the {@link FitnessActor} only. */
  void set(Fitness now) {
    boolean hasGrown = now.own().compareTo(newest.own()) > 0;
    newest = now;
    if (hasGrown) {
      watcher.run();
    }
  }
}

package io.troupe.sharding.internal.shard.machine.backup;

/**
 * The types whose remembered entities are the nodes that run a daemon worker. They mean nothing to
 * another cluster, so backups and exports leave them out.
 */
public final class WorkerTypes {
  private static final String PREFIX = "troupe-runners|";

  private WorkerTypes() {}

  /**
   * Returns the type of one worker.
   *
   * @param worker its entity type and id
   */
  public static String of(String worker) {
    return PREFIX + worker;
  }

  static boolean includes(String type) {
    return type.startsWith(PREFIX);
  }
}

package io.troupe.sharding.internal.base;

/**
 * The persistence ids of the durable states that hold leases. They are no data of the application,
 * so lists of ids, exports and copies leave them out, and they cannot be erased.
 */
public final class LeaseIds {
  private static final String PREFIX = "troupe-lease|";

  private LeaseIds() {}

  public static String of(String leaseName) {
    return PREFIX + leaseName;
  }

  public static boolean includes(String persistenceId) {
    return persistenceId.startsWith(PREFIX);
  }
}

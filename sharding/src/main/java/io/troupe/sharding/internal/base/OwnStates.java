package io.troupe.sharding.internal.base;

/** The durable states that Troupe keeps for itself. Lists of ids and copies leave them out. */
public final class OwnStates {
  /** The persistence id of the notes of copies from and to other journals. */
  public static final String COPIES = "troupe-copy|offsets";

  /** The persistence id of the plan for the events that a copy is writing. */
  public static final String COPY_PLAN = "troupe-copy|plan";

  /** The persistence id of the state of a migration. */
  public static final String MIGRATION = "troupe-copy|migration";

  /** Begins the persistence ids of the states of projections. */
  public static final String PROJECTIONS = ProjectionIds.PREFIX;

  /** The id of Pekko's serializer for arrays of bytes, so that any reader can load the states. */
  public static final int BYTES_SERIALIZER = 4;

  private OwnStates() {}

  /** Returns whether a type of persistence ids is one of Troupe's own. */
  public static boolean includeType(String type) {
    return COPIES.startsWith(type + "|") || include(type + "|");
  }

  public static boolean include(String persistenceId) {
    return persistenceId.equals(COPIES)
        || persistenceId.equals(COPY_PLAN)
        || persistenceId.equals(MIGRATION)
        || persistenceId.startsWith(PROJECTIONS)
        || LeaseIds.includes(persistenceId);
  }
}

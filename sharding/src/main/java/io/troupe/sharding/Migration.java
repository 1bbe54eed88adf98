package io.troupe.sharding;

import io.troupe.protocols.NodeId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state of the move from the plugins that {@code troupe.sharding.switch.replaces} names. The
 * store keeps it, so the move goes on whichever node ends.
 *
 * <pre>{@code
 * admin.startMigration(progress);        // copies, and then follows the database
 * admin.verifyMigration(progress);       // recovers each entity from both sides
 * admin.cutOver(Set.of(), progress);     // once the old cluster has stopped
 * admin.completeMigration(Set.of());     // or: admin.rollBack(Set.of(), progress)
 * }</pre>
 *
 * @param node the one that copies
 * @param progress of the step under way, if that takes long
 * @param lag the side that follows has all changes that are older. Empty while no side follows
 * @param problem why the last attempt to copy has failed. It is repeated by itself
 * @param verification the result of the last one, with at most 100 findings
 * @param refused the persistence ids that are not copied, with the reasons; at most 1,000
 * @param warnings sentences that say what is left behind
 * @param hasTriggers whether the database notes its changes, and is fenced from the cutover on
 * @param workers before the cutover, how many events each {@code PROJECTION/KEY} has yet to handle,
 *     counted up to 1,000; at most 200 workers, first those that hold the cutover up
 * @param obstacles sentences that say why a cutover would be refused now
 * @param offsets after a rollback, the database's offset of each tag's last event
 * @param statements SQL that the owner of the tables must run, as the plugin's user lacks the
 *     rights
 * @param next the next step, for the operator
 */
public record Migration(
    Phase phase,
    Optional<NodeId> node,
    Optional<Progress> progress,
    Optional<Duration> lag,
    Optional<String> problem,
    Optional<Rehearsal.Result> verification,
    SortedMap<String, String> refused,
    List<String> warnings,
    boolean hasTriggers,
    SortedMap<String, Long> workers,
    List<String> obstacles,
    SortedMap<String, String> offsets,
    List<String> statements,
    String next) {

  /** The phases. Later releases may add some. */
  public enum Phase {
    /** The store is open, and no migration has brought its data. */
    NONE,
    /** The store is new and closed, and no migration has begun. */
    WAITING,
    /** The store is closed, and gets the database's history. */
    COPYING,
    /** The store is closed, and gets the database's changes. */
    FOLLOWING,
    /** The store is open. The database gets its changes, unless that was declined. */
    CUT_OVER,
    /** The store takes no writes, and the database gets the last changes. */
    ROLLING_BACK,
    /** The database has all changes, and the store is closed for good. */
    ROLLED_BACK,
    /** The store is open, and leaves the database alone. */
    COMPLETE
  }

  /**
   * The operator's word that a step may go on where it would be refused. A step ignores the options
   * of other steps.
   */
  public enum Option {
    /** Start: the source, which cannot list its tags, has none. */
    NO_TAGS,
    /** Start: the ids that the source does not list may stay behind. */
    LEAVE_UNLISTED_IDS,
    /**
     * Start: leave the database's schema alone. The cutover then compares all data, and fences
     * nothing.
     */
    NO_TRIGGERS,
    /** Cutover: go on without a verification, or in spite of its differences. */
    UNVERIFIED,
    /** Cutover: the database shall not follow the store. A rollback then copies all data. */
    NO_FOLLOW,
    /** Cutover, rollback and completion: go on although ids are {@linkplain #refused refused}. */
    LEAVE_REFUSED_IDS,
    /** Cutover and rollback: go on although projections have not caught up. */
    LEAVE_PROJECTIONS,
    /**
     * Rollback: the outbox messages, timers and calls that wait never take effect in the database.
     */
    LEAVE_SENDS_AND_TIMERS
  }

  public Migration {
    refused = Collections.unmodifiableSortedMap(new TreeMap<>(refused));
    warnings = List.copyOf(warnings);
    workers = Collections.unmodifiableSortedMap(new TreeMap<>(workers));
    obstacles = List.copyOf(obstacles);
    offsets = Collections.unmodifiableSortedMap(new TreeMap<>(offsets));
    statements = List.copyOf(statements);
  }

  /** Returns whether the last verification has compared entities, and has found no difference. */
  public boolean isVerified() {
    return verification
        .filter(it -> it.same() > 0 && it.different() + it.failed() + it.behind() == 0)
        .isPresent();
  }
}

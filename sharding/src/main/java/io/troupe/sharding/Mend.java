package io.troupe.sharding;

import io.troupe.sharding.internal.backup.mend.MendList;
import io.troupe.sharding.internal.backup.mend.MendRequest;
import io.troupe.sharding.internal.backup.restore.BackupChoice;
import java.net.URI;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A way to correct entities of one type after a bad release, for {@link ShardingAdmin#planMend} and
 * {@link ShardingAdmin#mend}. No repair removes an event. The entities must have the persistence
 * ids {@code TYPE|id}. Immutable.
 */
public final class Mend {
  /**
   * The planned change of one entity. States are shown as text, and long ones only around their
   * first difference.
   *
   * @param version stands for the repair, and for what the entity had stored at the time of the
   *     plan
   * @param before the state that the entity recovers without the repair, or why it cannot recover
   * @param after the same with the repair
   * @param notes what the repair drops, and the outbox messages and timers that it leaves as they
   *     are
   */
  public record Change(String id, String version, String before, String after, List<String> notes) {
    public Change {
      notes = List.copyOf(notes);
    }
  }

  /**
   * The changes that a repair would make, in the order of the ids.
   *
   * @param unchanged the ids that need no repair, each with the reason
   * @param refused the ids that cannot have this repair, each with the reason
   */
  public record Plan(
      List<Change> changes, Map<String, String> unchanged, Map<String, String> refused) {
    public Plan {
      changes = List.copyOf(changes);
      unchanged = sorted(unchanged);
      refused = sorted(refused);
    }

    /** Returns the version of each change by its id, for {@link ShardingAdmin#mend}. */
    public Map<String, String> versions() {
      return sorted(changes.stream().collect(Collectors.toMap(Change::id, Change::version)));
    }
  }

  /**
   * The outcome of a repair, in the order of the ids.
   *
   * @param unchanged as in a {@link Plan}; after a repeat also the ids that were repaired before
   */
  public record Result(
      List<String> mended, Map<String, String> unchanged, Map<String, String> refused) {
    public Result {
      mended = List.copyOf(mended);
      unchanged = sorted(unchanged);
      refused = sorted(refused);
    }
  }

  /**
   * The entities that {@link ShardingAdmin#findFailing} has found.
   *
   * @param tried how many entities this call has tried to recover
   * @param failing the ids of those that cannot recover, in order, each with the cause
   * @param next present if the search has ended early, as it has found about 1,000: a call with
   *     this cursor goes on
   */
  public record Findings(long tried, Map<String, String> failing, Optional<String> next) {
    public Findings {
      failing = sorted(failing);
    }
  }

  private final String type;
  private final MendRequest request;
  private final boolean isEvenIfWritten;

  private Mend(String type, MendRequest request) {
    this(type, request, false);
  }

  private Mend(String type, MendRequest request, boolean isEvenIfWritten) {
    this.isEvenIfWritten = isEvenIfWritten;
    this.type = Objects.requireNonNull(type, "type");
    this.request = request;
  }

  /**
   * Drops the snapshots that were saved at or after a time, so that the present code replays their
   * events. An entity whose state would stay the same is left unchanged.
   */
  public static Mend dropSnapshots(String type, Instant since) {
    return new Mend(type, new MendRequest.DropSnapshots(Objects.requireNonNull(since, "since")));
  }

  /**
   * Gives an {@code EventSourcedBehavior} the state that it had after an event; 0 gives the empty
   * state. Events that earlier repairs have taken back stay so.
   *
   * @throws IllegalArgumentException if the number is negative
   */
  public static Mend toEvent(String type, long sequenceNr) {
    if (sequenceNr < 0) {
      throw new IllegalArgumentException("sequenceNr is " + sequenceNr + ": give 0 or more");
    }
    return new Mend(
        type, new MendRequest.ToEvent(sequenceNr, Optional.empty(), /* keepsTimers= */ false));
  }

  /**
   * Gives an entity the state that it had in this store's last backup before a time.
   *
   * @param source such as {@code file:///var/backups}; only the node that is asked reads it
   */
  public static Mend fromBackup(String type, URI source, Instant before) {
    return fromBackup(
        type,
        source,
        BackupChoice.lastBefore(Objects.requireNonNull(before, "before")),
        "before " + before);
  }

  /** Does the same with the backup that has a {@link Backup#id}. */
  public static Mend fromBackup(String type, URI source, String backupId) {
    return fromBackup(
        type, source, BackupChoice.withId(Objects.requireNonNull(backupId, "backupId")), backupId);
  }

  private static Mend fromBackup(String type, URI source, BackupChoice choice, String which) {
    return new Mend(
        type,
        new MendRequest.FromBackup(
            Objects.requireNonNull(source, "source"),
            choice,
            which,
            /* trustsClear= */ false,
            Optional.empty(),
            /* keepsTimers= */ false));
  }

  /**
   * Returns a repair that also takes a backup from before the encryption. A node with a key file
   * otherwise refuses such a backup, because anybody who can write to the target could have made
   * it.
   *
   * @throws IllegalStateException if this is no repair from a backup
   */
  public Mend trustingUnencrypted() {
    if (!(request instanceof MendRequest.FromBackup from)) {
      throw new IllegalStateException("this repair reads no backup: start with Mend.fromBackup");
    }
    return new Mend(
        type,
        new MendRequest.FromBackup(
            from.source(),
            from.choice(),
            from.which(),
            /* trustsClear= */ true,
            from.takenBack(),
            from.keepsTimers()),
        isEvenIfWritten);
  }

  /**
   * Returns the same repair, with the events that an entity's earlier repairs have taken back. A
   * plan asks for these if it needs them, and the repairs were made before release cf9f343ee. What
   * the store knows itself stays as it is.
   *
   * @param events one range for each repair of one entity, such as {@code 3,6-7}; or {@code none},
   *     to let all those events count again
   * @throws IllegalArgumentException if the text has another form, or this repair goes neither to
   *     an event nor to a backup
   */
  public Mend withTakenBack(String events) {
    Optional<MendList> told = Optional.of(MendList.parse(events));
    MendRequest informed =
        switch (request) {
          case MendRequest.ToEvent to ->
              new MendRequest.ToEvent(to.sequenceNr(), told, to.keepsTimers());
          case MendRequest.FromBackup from ->
              new MendRequest.FromBackup(
                  from.source(),
                  from.choice(),
                  from.which(),
                  from.trustsClear(),
                  told,
                  from.keepsTimers());
          default ->
              throw new IllegalArgumentException(
                  "only a repair to an event or from a backup needs the events that were taken"
                      + " back: leave them out");
        };
    return new Mend(type, informed, isEvenIfWritten);
  }

  /**
   * Returns the same repair, which lets the timers and calls of the writes that it takes back go
   * on. Without this, a repair to an event or from a backup refuses an entity while such a timer or
   * call waits. Other repairs take no such write back.
   */
  public Mend keepingTimers() {
    MendRequest keeping =
        switch (request) {
          case MendRequest.ToEvent to ->
              new MendRequest.ToEvent(to.sequenceNr(), to.takenBack(), /* keepsTimers= */ true);
          case MendRequest.FromBackup from ->
              new MendRequest.FromBackup(
                  from.source(),
                  from.choice(),
                  from.which(),
                  from.trustsClear(),
                  from.takenBack(),
                  /* keepsTimers= */ true);
          case MendRequest.DropSnapshots _, MendRequest.Undo _ -> request;
        };
    return new Mend(type, keeping, isEvenIfWritten);
  }

  /**
   * Brings back what an entity's last repair has replaced. Later events then apply to the old
   * state, and later revisions of a durable state are lost.
   */
  public static Mend undo(String type) {
    return new Mend(type, new MendRequest.Undo());
  }

  /**
   * Returns the same repair, which also goes on for an entity that has written since the plan.
   * <b>The entity's state then loses writes that the plan has not shown.</b> {@link #dropSnapshots}
   * loses no write, and always goes on.
   */
  public Mend evenIfWritten() {
    return new Mend(type, request, true);
  }

  boolean isEvenIfWritten() {
    return isEvenIfWritten;
  }

  String type() {
    return type;
  }

  MendRequest request() {
    return request;
  }

  @Override
  public String toString() {
    return "Mend[" + type + ", " + request.text() + "]";
  }

  private static Map<String, String> sorted(Map<String, String> byId) {
    return Collections.unmodifiableMap(new TreeMap<>(byId));
  }
}

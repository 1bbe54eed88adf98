package io.troupe.sharding.internal.shard.machine.records;

import io.troupe.sharding.internal.base.LeaseIds;
import io.troupe.sharding.internal.base.ProjectionIds;
import io.troupe.sharding.internal.proto.restore.Load;
import io.troupe.sharding.internal.proto.rows.CallOutcome;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.EndAttempts;
import io.troupe.sharding.internal.proto.rows.FailedAttempt;
import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.Command;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Says how a shard and its clients treat each command. No switch here has a default, so the
 * compiler asks for each new command. Replicas must agree on what waits and what counts as a
 * change, so those traits of a released command never change.
 */
public final class CommandTraits {
  /** A way in which a command is treated. */
  public enum Trait {
    /**
     * It is refused when disks reach their reserve. Any other command deletes, or is small and
     * needed to read, to back up or to keep running.
     */
    ADDS_DATA,
    /** Its data was stored before, so a small heap does not lower the limit of its size. */
    BRINGS_STORED_DATA,
    /** It may change the records of a backup, so it waits while the shard is held for a cut. */
    WAITS_FOR_CUT,
    /** It waits while the shard is being restored. */
    WAITS_FOR_RESTORE,
    /** Replicas compare their digests after it. If all commands counted, no shard would rest. */
    COUNTS_AS_CHANGE
  }

  private static final Set<Trait> NONE = EnumSet.noneOf(Trait.class);
  private static final Set<Trait> NEVER_WAITS = with(NONE, Trait.COUNTS_AS_CHANGE);
  private static final Set<Trait> KEEPS_RECORDS = with(NEVER_WAITS, Trait.WAITS_FOR_RESTORE);
  private static final Set<Trait> CHANGES_RECORDS = with(KEEPS_RECORDS, Trait.WAITS_FOR_CUT);
  private static final Set<Trait> ADDS_RECORDS = with(CHANGES_RECORDS, Trait.ADDS_DATA);

  private CommandTraits() {}

  /**
   * Returns whether a command has a trait. A command in pieces is judged again when it is whole.
   */
  public static boolean has(Command command, Trait trait) {
    return of(command).contains(trait);
  }

  private static Set<Trait> of(Command command) {
    return switch (command.getBodyCase()) {
      case REQUEST -> of(command.getRequest().getCommand());
      case APPEND, SAVE_SNAPSHOT, WRITE_ROWS, REBUILD_ROWS, IMPORT_ROWS -> ADDS_RECORDS;
      case COPY_EVENTS -> with(ADDS_RECORDS, Trait.BRINGS_STORED_DATA);
      case CHANGE_STATE -> of(command.getChangeState());
      case LOAD -> of(command.getLoad());
      case MEND -> with(CHANGES_RECORDS, Trait.BRINGS_STORED_DATA);
      case DELETE_EVENTS, DELETE_SNAPSHOTS, ERASE, ERASE_ENTITY -> CHANGES_RECORDS;
      case END_ATTEMPTS, DROP_DELIVERY, EXPIRE_RECEIPTS, KEEP_VIEWS, DROP_VIEW -> CHANGES_RECORDS;
      case REMEMBER, INDEX_STATES, HOLD_ENTITY, BODY_NOT_SET -> CHANGES_RECORDS;
      case RELEASE_DELETIONS -> CHANGES_RECORDS;
      case CLAIM, CLAIM_TYPE, CUT_STEP -> KEEPS_RECORDS;
      case PASS_OFFSET ->
          command.getPassOffset().getReserveAt() == 0
              ? KEEPS_RECORDS
              : EnumSet.of(Trait.WAITS_FOR_RESTORE);
      case PART ->
          command.getPart().getLast() ? with(NEVER_WAITS, Trait.WAITS_FOR_CUT) : NEVER_WAITS;
      case PAUSE_CALLS, SEAL -> NEVER_WAITS;
      case PREFACE, CHECKPOINT, DIGEST_REPORT -> NONE;
    };
  }

  private static Set<Trait> of(ChangeState change) {
    String id = change.getPersistenceId();
    boolean addsData =
        change.hasState() && !LeaseIds.includes(id) && !id.startsWith(ProjectionIds.PREFIX);
    Set<Trait> traits = addsData ? ADDS_RECORDS : CHANGES_RECORDS;
    return change.getIsStart() ? with(traits, Trait.BRINGS_STORED_DATA) : traits;
  }

  private static Set<Trait> of(Load load) {
    Set<Trait> traits =
        EnumSet.of(Trait.BRINGS_STORED_DATA, Trait.WAITS_FOR_CUT, Trait.COUNTS_AS_CHANGE);
    return load.hasBegin() || load.hasBatch() ? with(traits, Trait.ADDS_DATA) : traits;
  }

  private static Set<Trait> with(Set<Trait> traits, Trait more) {
    Set<Trait> all = EnumSet.of(more);
    all.addAll(traits);
    return all;
  }

  /**
   * Returns whether a command leaves something of an erased entity in the log.
   *
   * @param isErased takes a persistence id
   */
  public static boolean namesErased(Command command, Predicate<String> isErased) {
    return switch (command.getBodyCase()) {
      case REQUEST -> namesErased(command.getRequest().getCommand(), isErased);
      case ERASE_ENTITY -> true;
      case ERASE -> isErased.test(command.getErase().getPersistenceId());
      case APPEND -> isErased.test(command.getAppend().getPersistenceId());
      case DELETE_EVENTS -> isErased.test(command.getDeleteEvents().getPersistenceId());
      case SAVE_SNAPSHOT -> isErased.test(command.getSaveSnapshot().getPersistenceId());
      case DELETE_SNAPSHOTS -> isErased.test(command.getDeleteSnapshots().getPersistenceId());
      case CHANGE_STATE -> isErased.test(command.getChangeState().getPersistenceId());
      case WRITE_ROWS -> isErased.test(command.getWriteRows().getPersistenceId());
      case CLAIM -> isErased.test(command.getClaim().getPersistenceId());
      case MEND -> isErased.test(command.getMend().getPersistenceId());
      case HOLD_ENTITY -> isErased.test(command.getHoldEntity().getPersistenceId());
      case DROP_DELIVERY -> isErased.test(command.getDropDelivery().getPersistenceId());
      case REBUILD_ROWS ->
          command.getRebuildRows().getEntitiesList().stream()
              .anyMatch(it -> isErased.test(it.getPersistenceId()));
      case END_ATTEMPTS -> sendersOf(command.getEndAttempts()).anyMatch(isErased);
      case IMPORT_ROWS -> isErased.test(command.getImportRows().getPersistenceId());
      case COPY_EVENTS ->
          command.getCopyEvents().getPartsList().stream()
              .anyMatch(it -> isErased.test(it.getAppend().getPersistenceId()));
      case PART, LOAD, REMEMBER, EXPIRE_RECEIPTS, KEEP_VIEWS, DROP_VIEW, INDEX_STATES -> false;
      case RELEASE_DELETIONS -> false;
      case CLAIM_TYPE, CUT_STEP, PASS_OFFSET, PAUSE_CALLS, SEAL -> false;
      case PREFACE, CHECKPOINT, DIGEST_REPORT, BODY_NOT_SET -> false;
    };
  }

  private static Stream<String> sendersOf(EndAttempts ended) {
    return Stream.of(
            ended.getDeliveredList().stream(),
            ended.getFailedList().stream().map(FailedAttempt::getId),
            ended.getOutcomesList().stream().map(CallOutcome::getId))
        .flatMap(ids -> ids)
        .map(DeliveryId::getPersistenceId);
  }
}

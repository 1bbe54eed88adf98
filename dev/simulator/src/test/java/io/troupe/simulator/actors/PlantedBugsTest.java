package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The simulations find bugs that are planted in Troupe's own classes: each is a call that is left
 * out. Each stands with the seed that found it last, where the search begins. The cases with the
 * tag {@code ci} are a sample for each commit; {@code .ci/full} runs the others.
 */
@Tag("soak")
@Execution(ExecutionMode.CONCURRENT)
class PlantedBugsTest {
  static Stream<Arguments> inActors() {
    return Stream.of(
        arguments(new OmittedCall("SupervisorActor", "onTerminated", "startSingleTimer"), 2),
        arguments(new OmittedCall("SupervisedGroup", "start", "started"), 2),
        arguments(new OmittedCall("ReplicaTimer", "wakeBy", "set"), 1),
        arguments(new OmittedCall("Replica", "tick", "expire"), 4),
        arguments(new OmittedCall("ReplicaOutputs", "giveUp", "giveUp"), 2),
        arguments(new OmittedCall("RequestRouter", "stop", "stop"), 4),
        arguments(new OmittedCall("Forwarding", "forwardHeld", "forEach"), 1),
        arguments(new OmittedCall("ReplicaOutputs", "onRestoreSnapshot", "restore"), 4),
        arguments(new OmittedCall("Replica", "retryHeld", "take"), 1),
        arguments(new OmittedCall("LeaderReads", "giveBack", "giveBack"), 111),
        arguments(new OmittedCall("LeaderReads", "onRefused", "forEach"), 5),
        arguments(new OmittedCall("LeaderReads", "onReady", "index"), 2),
        arguments(new OmittedCall("Forwarding", "forward", "put"), 1),
        arguments(new OmittedCall("Forwarding", "onReply", "remove"), 1),
        arguments(new OmittedCall("WaitingCallers", "remove", "makeRoom"), 5),
        arguments(new OmittedCall("LogActor$Persistent", "postStop", "leave"), 3),
        arguments(new OmittedCall("JournalQueue$Writer", "end", "run"), 7),
        arguments(new OmittedCall("RemoteReply", "committed", "committedEncoded"), 1),
        arguments(new OmittedCall("SnapshotActor", "onSave", "write"), 4),
        arguments(new OmittedCall("SnapshotActor", "onRestore", "restore"), 4));
  }

  @ParameterizedTest
  @MethodSource("inActors")
  void a_bug_in_the_actors_of_groups_is_found(OmittedCall bug, int firstSeed)
      throws ReflectiveOperationException {
    requireFound(bug, "violationOfActors", firstSeed, 30);
  }

  static Stream<Arguments> inTheStore() {
    return Stream.of(
        arguments(new OmittedCall("PlacementActor", "onShardStatus", "finished"), 3),
        arguments(new OmittedCall("PlacementActor", "onChanged", "place"), 9),
        arguments(new OmittedCall("LocalReplica", "leads", "equals"), 3),
        arguments(new OmittedCall("ShardMachine", "write", "putLongs"), 1),
        arguments(new OmittedCall("ShardReader", "writeChanges", "run"), 5),
        arguments(new OmittedCall("Durability", "upTo", "isDurable", "true"), 186),
        arguments(new OmittedCall("EntityLease", "isOpen", "getAsLong"), 24),
        arguments(new OmittedCall("GatedMailbox$GatedQueue", "dequeue", "isOpen", "true"), 32),
        arguments(new OmittedCall("EntityLease", "resumeAll", "forEach"), 6),
        arguments(new OmittedCall("ConfirmationRounds", "onAnswer", "deliver"), 1),
        arguments(new OmittedCall("HostActor", "leave", "addAll"), 29),
        arguments(new OmittedCall("EntityActors", "terminated", "forEach"), 109),
        arguments(new OmittedCall("Hosts", "onLeader", "leave"), 7),
        arguments(new OmittedCall("ShardHost", "onUndelivered", "forEach"), 29),
        arguments(new OmittedCall("Routes", "seekLeader", "isOf", "true"), 3),
        arguments(new OmittedCall("Route", "onNoHost", "follow"), 107),
        arguments(new OmittedCall("RingCoordinatorActor", "onTick", "join"), 3),
        arguments(new OmittedCall("PlacementActor", "placeRing", "update"), 3),
        arguments(new OmittedCall("PlacementActor", "onRingStatus", "moveTo"), 16),
        arguments(new OmittedCall("RingMachine", "finish", "setEpoch"), 3),
        arguments(new OmittedCall("EventWrite", "end", "end"), 1));
  }

  @ParameterizedTest
  @MethodSource("inTheStore")
  void a_bug_in_the_sharded_store_is_found(OmittedCall bug, int firstSeed)
      throws ReflectiveOperationException {
    requireFound(bug, "violationOfEntities", firstSeed, 60);
  }

  @Test
  void a_count_that_is_told_and_not_durable_is_found() throws ReflectiveOperationException {
    OmittedCall bug = new OmittedCall("Witness", "store", "write", "true");
    requireFound(bug, "violationOfOwnDisks", 2, 30, "I75");
  }

  @Test
  void a_witness_that_follows_an_old_copy_is_found() throws ReflectiveOperationException {
    OmittedCall bug = new OmittedCall("ReplicaBehavior", "onCommand", "setAsideIfOutvoted");
    requireFound(bug, "violationOfOldCopies", 5, 30, "I76");
  }

  @Test
  void a_late_request_of_an_earlier_leader_is_found() throws ReflectiveOperationException {
    OmittedCall bug = new OmittedCall("Events", "isTakenWithType", "isOther");
    requireFound(bug, "violationOfEntities", 1, 60, "I30");
  }

  @Test
  @Tag("ci")
  void support_that_confirms_another_message_than_its_own_is_found()
      throws ReflectiveOperationException {
    OmittedCall bug = new OmittedCall("ConfirmationRounds$Round", "requireQuorum", "forgetSupport");
    requireFound(bug, "violationOfDeposedLeader", 1, BroughtSupportTest.MAX_DELAY, "L1");
  }

  @Test
  void a_reader_that_takes_the_id_from_its_entity_is_found() throws ReflectiveOperationException {
    requireFound(
        new OmittedCall("Events", "claim", "isOfGuest"), "violationOfReaders", 1, 30, "I63");
  }

  @Test
  void leaders_that_are_never_spread_are_found() throws ReflectiveOperationException {
    OmittedCall bug = new OmittedCall("LeaderChoice", "mayTake", "covers");
    requireFound(bug, "violationOfEntities", 1, 60, "L13");
  }

  @Test
  void silent_connections_that_are_never_replaced_are_found() throws ReflectiveOperationException {
    OmittedCall bug = new OmittedCall("transport.Peer", "watchLinks", "replaceAll");
    requireFound(bug, "violationOfConnections", 1, 10, "L(8|16)");
  }

  @Test
  void a_claim_that_names_nobody_is_found() throws ReflectiveOperationException {
    requireFound(new OmittedCall("Events", "claim", "setClaimedBy"), "violationOfPlugins", 1, 30);
  }

  @Test
  @Tag("ci")
  void two_histories_of_a_shard_of_the_store_are_found() throws ReflectiveOperationException {
    OmittedCall bug = new OmittedCall("Replication", "durableOnQuorum", "equals", "true");
    requireFound(bug, "violationOfEntities", 11, 60, "I28");
  }

  @Test
  void two_tables_of_the_store_in_one_epoch_are_found() throws ReflectiveOperationException {
    OmittedCall bug = new OmittedCall("RingMachine", "finish", "getEpoch");
    requireFound(bug, "violationOfEntities", 3, 60, "I29");
  }

  @Test
  void a_replay_that_reaches_the_next_incarnation_is_found() throws ReflectiveOperationException {
    List<OmittedCall> bug =
        List.of(
            new OmittedCall("Recoveries", "abandon", "ifPresent"),
            new OmittedCall("Recoveries", "beginReplay", "mayMislead"),
            new OmittedCall("GuardedReplay", "sendNow", "isLate"));
    requireFound(bug, "violationOfPlugins", 9, 100, "I3[23]");
  }

  @Test
  @Tag("ci")
  void a_late_deletion_that_deletes_newer_data_is_found() throws ReflectiveOperationException {
    OmittedCall bug = new OmittedCall("ShardWrites", "write", "supports");
    requireFound(bug, "violationOfPlugins", 11, 30, "I3[23]");
  }

  @Test
  void a_state_database_that_is_never_opened_again_is_found() throws ReflectiveOperationException {
    OmittedCall bug = new OmittedCall("ShardDatabase", "guarded", "fail");
    requireFound(bug, "violationOfPlugins", 11, 30, "L8");
  }

  @Test
  void a_held_request_that_never_ends_is_found() throws ReflectiveOperationException {
    OmittedCall bug = new OmittedCall("Retries$Held", "fail", "onFailure");
    requireFound(bug, "violationOfPlugins", 2, 30, "L2");
  }

  /** An ask that goes to the next host passes for a new one, so that host does not look it up. */
  private static final OmittedCall NO_LOOK_UP =
      new OmittedCall("Keyed", "repeated", "setIsFirst", "clearSeen");

  /** A host lets the command of a cancelled timer reach its handler. */
  private static final OmittedCall NO_VOIDING =
      new OmittedCall("CommandWrite", "stored", "voidTimers");

  /** A host makes it rare that a shard must refuse a write, so its part is left out as well. */
  static Stream<Arguments> inRows() {
    return Stream.of(
        // The shard does not check the receipt.
        arguments(
            List.of(NO_LOOK_UP, new OmittedCall("ShardRows", "refusalOfKey", "getIsUsed")),
            11,
            "I39"),
        // The shard takes the write of a cancelled timer's command.
        arguments(
            List.of(NO_VOIDING, new OmittedCall("ShardRows", "stateOf", "isEmpty")), 3, "I41"));
  }

  @ParameterizedTest
  @MethodSource("inRows")
  @Tag("ci")
  void a_command_that_takes_effect_wrongly_is_found(
      List<OmittedCall> bug, int firstSeed, String invariant) throws ReflectiveOperationException {
    requireFound(bug, "violationOfTransfers", firstSeed, 30, invariant);
  }

  @Test
  void a_receipt_that_expires_while_its_send_waits_is_found() throws ReflectiveOperationException {
    OmittedCall bug = new OmittedCall("Receipts", "expire", "contains");
    requireFound(bug, "violationOfLostReplies", 53, 400, "I40");
  }

  /** These seeds find the bugs in rows, so the shard's check is what protects here. */
  @Test
  void the_shards_check_is_enough_without_the_precautions_of_hosts()
      throws ReflectiveOperationException {
    MutantLoader mutant = new MutantLoader(List.of(NO_LOOK_UP, NO_VOIDING));

    assertThat(mutant.violation("violationOfTransfers", 3)).isEmpty();
    assertThat(mutant.violation("violationOfTransfers", 11)).isEmpty();
  }

  static Stream<Arguments> inCalls() {
    return Stream.of(
        // Each call counts as given up; a restore forgets that a call has ended.
        arguments(List.of(new OmittedCall("CallTurns", "purposeOf", "end")), 16, "I80"),
        arguments(List.of(new OmittedCall("ShardRows", "load", "removeAll")), 17, "I80"),
        // All calls of a kind have one key.
        arguments(List.of(new OmittedCall("CallSteps", "begin", "getKey", "getKind")), 16, "I81"),
        // A key is random although its call has a cause; an attempt needs no lease.
        arguments(List.of(new OmittedCall("WriteSeeds", "keyOfCall", "hasCause")), 17, "I81"),
        arguments(List.of(new OmittedCall("CallLease", "isHeld", "getAsLong")), 16, "I86"),
        // No call awaits its outcome; the outcome of a cancelled call takes effect.
        arguments(List.of(new OmittedCall("OnceType", "newCall", "containsKey")), 16, "I82"),
        arguments(
            List.of(NO_VOIDING, new OmittedCall("ShardRows", "stateOf", "isEmpty")), 16, "I82"),
        // The result is lost on its way to the entity.
        arguments(
            List.of(new OmittedCall("CallOutcomes", "ofResult", "requireNonNull")), 16, "I83"),
        // No receipt is found, so a repeated ask counts again.
        arguments(List.of(new OmittedCall("ShardRows", "stateOf", "ifPresent")), 17, "I84"),
        // An attempt takes no room.
        arguments(List.of(new OmittedCall("CallTurns", "takeRoom", "merge")), 17, "I85"),
        // A call without an outcome is never deleted.
        arguments(List.of(new OmittedCall("ShardRows", "endAttempts", "ifPresent")), 16, "L2"));
  }

  @ParameterizedTest
  @MethodSource("inCalls")
  void a_bug_in_calls_is_found(List<OmittedCall> bug, int firstSeed, String invariant)
      throws ReflectiveOperationException {
    requireFound(bug, "violationOfCalls", firstSeed, 30, invariant);
  }

  @Test
  @Tag("ci")
  void a_retry_under_another_key_is_found() throws ReflectiveOperationException {
    OmittedCall bug = new OmittedCall("CallSteps", "begin", "getKey", "toString");
    requireFound(bug, "violationOfCalls", 16, 30, "I81");
  }

  static Stream<Arguments> inHealth() {
    return Stream.of(
        // A node whose disk was lost says that it counts.
        arguments(new OmittedCall("ReplicaReports", "condition", "logOf"), 6),
        // Two operators do not see each other.
        arguments(new OmittedCall("Quorum", "troubles", "isReserved"), 9));
  }

  @ParameterizedTest
  @MethodSource("inHealth")
  void a_stop_that_is_wrongly_called_safe_is_found(OmittedCall bug, int firstSeed)
      throws ReflectiveOperationException {
    requireFound(bug, "violationOfStops", firstSeed, 30, "L9");
  }

  static Stream<Arguments> inDowning() {
    return Stream.of(
        // The time without a majority counts.
        arguments(new OmittedCall("Downing", "decideWith", "countAnew"), 3, "E2"),
        // A node in quarantine ends although the store needs it; a removed singleton runs on.
        arguments(new OmittedCall("Situation", "isLeftOut", "canServe", "true"), 71, "E1"),
        arguments(new OmittedCall("Situation", "holds", "mayBeRemoved"), 257, "E3"),
        // A removed node runs on.
        arguments(new OmittedCall("Situation", "holds", "isLeftOut"), 4, "E4"));
  }

  @ParameterizedTest
  @MethodSource("inDowning")
  @Tag("ci")
  void a_bug_in_downing_is_found(OmittedCall bug, int firstSeed, String invariant)
      throws ReflectiveOperationException {
    requireFound(bug, "violationOfDowning", firstSeed, 1_000, invariant);
  }

  static Stream<Arguments> inRepairs() {
    return Stream.of(
        // Any answer, or none, is taken for a whole copy on another node.
        arguments(new OmittedCall("StateEvidence", "isConfirmed", "anyMatch", "true"), 1, "I37"),
        // Health advises a recovery although the running nodes are a majority.
        arguments(new OmittedCall("Remedy", "of", "hasMajorities"), 18, "I38"),
        // No damaged database is ever replaced.
        arguments(new OmittedCall("RepairActor", "onConfirmed", "proceed"), 2, "L10"));
  }

  @ParameterizedTest
  @MethodSource("inRepairs")
  void a_repair_that_makes_a_fault_worse_is_found(OmittedCall bug, int firstSeed, String invariant)
      throws ReflectiveOperationException {
    requireFound(bug, "violationOfRepairs", firstSeed, 30, invariant);
  }

  static Stream<Arguments> inBackups() {
    return Stream.of(
        // No write is held; a deletion does not reach the increment.
        arguments(new OmittedCall("Holds", "defers", "has"), 4),
        arguments(new OmittedCall("Snapshots", "delete", "snapshotsChanged"), 1));
  }

  @ParameterizedTest
  @MethodSource("inBackups")
  void a_backup_that_is_no_state_of_the_store_is_found(OmittedCall bug, int firstSeed)
      throws ReflectiveOperationException {
    requireFound(bug, "violationOfBackups", firstSeed, 60, "I3[56]");
  }

  static Stream<Arguments> inRoutes() {
    return Stream.of(
        arguments(new OmittedCall("Route", "onReturned", "mayBeOvertaken"), 7),
        arguments(new OmittedCall("Route", "post", "merge"), 7));
  }

  @ParameterizedTest
  @MethodSource("inRoutes")
  void messages_of_the_store_out_of_order_are_found(OmittedCall bug, int firstSeed)
      throws ReflectiveOperationException {
    requireFound(bug, "violationOfEntities", firstSeed, 60, "I31");
  }

  static Stream<Arguments> inChangesOfMembers() {
    return Stream.of(
        // R7: a node is believed that has another log than it had.
        arguments(new OmittedCall("RaftReplica$Inputs", "isHeard", "logOf"), 2_327),
        arguments(new OmittedCall("Leader$Messages", "hear", "logOf"), 773),
        // R9: the next stage begins before the last is committed, or new members have the log.
        arguments(new OmittedCall("Reconfiguration", "next", "isCommitted", "true"), 8_075),
        arguments(new OmittedCall("Reconfiguration", "next", "haveLearnt", "true"), 133),
        // R19: a log without its beginning has the latest members instead of those of then.
        arguments(new OmittedCall("LogCompaction", "compact", "at", "members"), 24),
        arguments(new OmittedCall("Replication", "startSnapshot", "at", "members"), 130));
  }

  @ParameterizedTest
  @MethodSource("inChangesOfMembers")
  void a_bug_in_changes_of_members_is_found(OmittedCall bug, int firstSeed)
      throws ReflectiveOperationException {
    requireFound(bug, "violationOfMembers", firstSeed, 3_000);
  }

  static Stream<Arguments> inReplicasWithoutAState() {
    return Stream.of(
        arguments(new OmittedCall("Follower", "askForSnapshot", "tryAcquire"), 37),
        arguments(new OmittedCall("Replication", "onRejectedAll", "startSnapshot"), 37));
  }

  @ParameterizedTest
  @MethodSource("inReplicasWithoutAState")
  @Tag("ci")
  void a_lost_state_that_does_not_come_back_is_found(OmittedCall bug, int firstSeed)
      throws ReflectiveOperationException {
    requireFound(bug, "violationOfLocalFaults", firstSeed, 400);
  }

  @Test
  void a_deposed_leader_that_forgets_its_own_lease_is_found() throws ReflectiveOperationException {
    OmittedCall bug = new OmittedCall("Leader", "resign", "promiseToOwnLease");
    requireFound(bug, "violationOfLeases", 809, 3_000, "I17");
  }

  @Test
  void a_change_of_members_that_does_not_wait_for_a_lease_is_found()
      throws ReflectiveOperationException {
    OmittedCall bug = new OmittedCall("Leader", "continueChange", "isClaimedByEarlierMembers");
    requireFound(bug, "violationOfLeases", 188, 3_000, "I17");
  }

  private static void requireFound(OmittedCall bug, String run, int firstSeed, int seeds)
      throws ReflectiveOperationException {
    requireFound(bug, run, firstSeed, seeds, ".+");
  }

  private static void requireFound(
      OmittedCall bug, String run, int firstSeed, int seeds, String invariant)
      throws ReflectiveOperationException {
    requireFound(List.of(bug), run, firstSeed, seeds, invariant);
  }

  /**
   * Tries {@code seeds} seeds from the first on, by a method of {@link MutantRun}.
   *
   * @param invariant a pattern for the name of the invariant that must be violated
   */
  private static void requireFound(
      List<OmittedCall> bug, String run, int firstSeed, int seeds, String invariant)
      throws ReflectiveOperationException {
    MutantLoader mutant = new MutantLoader(bug);
    String wanted = "(?s)" + invariant + ": .*";
    String found = "";
    int seed = firstSeed - 1;
    while (!found.matches(wanted) && seed + 1 < firstSeed + seeds) {
      found = mutant.violation(run, ++seed);
    }
    System.out.printf("%s: searched from seed %d to seed %d%n", bug, firstSeed, seed);

    assertThat(found).as("what was found where " + bug).matches(wanted);
  }
}

package io.troupe.simulator.raft;

import io.troupe.simulator.ShellBug;
import java.util.List;

/** The catalogue of planted bugs. */
final class Mutants {
  /** An assertion of the production code was faster than any check. */
  private static final String REPLICA = "an assertion of the replica";

  static final List<Mutant> ALL =
      List.of(
          Mutant.of(
              "confirms before durable",
              DurabilityMutants.ConfirmsBeforeDurable::new,
              "I6",
              "I9",
              "I12",
              "I11"),
          Mutant.of(
              "leader counts itself early", DurabilityMutants::leaderCountsItselfEarly, "I11"),
          Mutant.of("votes before durable", DurabilityMutants::votesBeforeDurable, "I6", "I9"),
          Mutant.of("forgets its vote", DurabilityMutants::forgetsVote, "I9"),
          Mutant.of("forgets its term", DurabilityMutants::forgetsTerm, "I6"),
          Mutant.of("forgets a truncation", DurabilityMutants::forgetsTruncation, "I3", REPLICA),
          Mutant.of("compacts its vote away", DurabilityMutants::compactsVoteAway, "I9", REPLICA),
          Mutant.of(
              "compacts before the snapshot is durable",
              DurabilityMutants::compactsBeforeSnapshotIsDurable,
              "I15"),
          Mutant.of("takes a snapshot late", DurabilityMutants::takesSnapshotLate, "I15", "I20"),
          Mutant.of("installs half a snapshot", DurabilityMutants::installsHalfASnapshot, "I15"),
          Mutant.of(
              "forgets to restore", DurabilityMutants::forgetsToRestore, "I8", "I15", "I20", "L2"),
          Mutant.of("grants every vote", MessageMutants::grantsEveryVote, "I9", "I1"),
          Mutant.of("hides who relies on it", MessageMutants::hidesWhoReliesOnIt, "I17", "I18")
              .foundBy(5213),
          Mutant.of("supports a deposed leader", ShellBug.SUPPORTS_A_DEPOSED_LEADER, "I17", "I18")
              .foundBy(66),
          Mutant.of(
              "relies on a leader that hands over",
              ShellBug.RELIES_ON_A_LEADER_THAT_HANDS_OVER,
              "I17"),
          Mutant.of("forgets its promises", ShellBug.FORGETS_ITS_PROMISES, "I17", "I18"),
          Mutant.of(
              "counts support from the answer",
              ShellBug.COUNTS_SUPPORT_FROM_THE_ANSWER,
              "I17",
              "I18"),
          Mutant.of("ignores drift", ShellBug.IGNORES_DRIFT, "I17", "I18"),
          Mutant.of(
                  "calls every election a hand-over",
                  MessageMutants::callsEveryElectionAHandOver,
                  "I17",
                  "I18")
              .foundBy(266),
          Mutant.of("votes for any log", MessageMutants::votesForAnyLog, "I10", "I4"),
          Mutant.of("counts old votes", MessageMutants::countsOldVotes, "I1", "I4").foundBy(268),
          Mutant.of("acknowledges too much", MessageMutants::acknowledgesTooMuch, "I12", "I11"),
          Mutant.of("accepts what it rejects", MessageMutants::acceptsWhatItRejects, "I12", "I11"),
          Mutant.of("commits what it sends", MessageMutants::commitsWhatItSends, "I11", "I5"),
          Mutant.of(
                  "confirms reads by old answers", MessageMutants::confirmsReadsByOldAnswers, "I18")
              .foundBy(2160),
          Mutant.of("never steps down", MessageMutants::neverStepsDown, "L2", "I18").foundBy(329),
          Mutant.of("applies out of order", MessageMutants::appliesOutOfOrder, "I8", "I5"),
          Mutant.of("reads without a quorum", ClientMutants::readsWithoutQuorum, "I18"),
          Mutant.of("refuses what it appended", ClientMutants::refusesWhatItAppended, "I21"),
          Mutant.of("proposes twice", ClientMutants::proposesTwice, "I21"),
          Mutant.of("forgets reads", ClientMutants::forgetsReads, "L2"),
          Mutant.inGroup(
              "commits old terms by counting",
              MessageMutants::commitsOldTermsByCounting,
              "I11",
              "I5",
              "I13"),
          Mutant.of(
              "ignores refused writes",
              ShellBug.IGNORES_REFUSED_WRITES,
              "I6",
              "I9",
              "I11",
              "I12",
              REPLICA),
          Mutant.of(
              "syncs again after a failure",
              ShellBug.SYNCS_AGAIN_AFTER_A_FAILURE,
              "I6",
              "I9",
              "I11",
              "I12",
              REPLICA),
          Mutant.of(
              "cuts at a corrupt record", ShellBug.CUTS_AT_A_CORRUPT_RECORD, "I6", "I9", "I16"),
          Mutant.of(
              "leaves out a corrupt record",
              ShellBug.LEAVES_OUT_A_CORRUPT_RECORD,
              "I6",
              "I9",
              "I16",
              REPLICA),
          Mutant.of(
              "ignores missing records",
              ShellBug.IGNORES_MISSING_RECORDS,
              "I6",
              "I9",
              "I16",
              REPLICA),
          Mutant.of(
                  "takes any log for the first",
                  MessageMutants::takesAnyLogForTheFirst,
                  "I1",
                  "I4",
                  "I5",
                  "I11",
                  "I13")
              .foundBy(19),
          Mutant.of("ignores incarnations", MessageMutants::ignoresIncarnations, "L2", "I11")
              .foundBy(675),
          Mutant.inGroup(
              "counts one vote for two", MessageMutants::countsOneVoteForTwo, "I1", "I4"),
          Mutant.of("reads anywhere", ClientMutants::readsAnywhere, "I18"),
          Mutant.of("compacts too much", DurabilityMutants::compactsTooMuch, "I15"),
          Mutant.of("answers after the batch", ShellBug.ANSWERS_AFTER_THE_BATCH, "L1"),
          Mutant.of("mixes two leaders' snapshots", ShellBug.MIXES_SNAPSHOTS, "I20").foundBy(471));

  private Mutants() {}

  static Mutant named(String name) {
    return ALL.stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
  }
}

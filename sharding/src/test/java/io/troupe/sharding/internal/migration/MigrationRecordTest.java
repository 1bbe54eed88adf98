package io.troupe.sharding.internal.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.Migration;
import io.troupe.sharding.internal.proto.cut.CutPosition;
import io.troupe.sharding.internal.proto.migration.DatabasePosition;
import io.troupe.sharding.internal.proto.migration.MigrationRecord;
import io.troupe.sharding.internal.proto.migration.MigrationRecord.Phase;
import io.troupe.sharding.internal.proto.migration.MigrationRequest;
import io.troupe.sharding.internal.proto.migration.MigrationSource;
import io.troupe.sharding.internal.proto.migration.MigrationStep;
import io.troupe.sharding.internal.proto.migration.MigrationVerification;
import io.troupe.sharding.ring.Finding;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The stored state of a migration, and what the operator is told of it. */
class MigrationRecordTest {
  private static final MigrationRecord FOLLOWED =
      MigrationRecord.newBuilder()
          .setStore(1)
          .setPhase(Phase.CUT_OVER)
          .setWorker("a")
          .setDatabaseFollows(true)
          .setCurrentAt(1_000)
          .build();

  @Test
  void a_lag_of_more_than_a_minute_or_a_failing_copy_is_a_finding() {
    assertThat(MigrationStatus.of(FOLLOWED, 3_000).lag()).contains(Duration.ofSeconds(2));
    assertThat(MigrationStatus.problems(FOLLOWED, 61_000)).isEmpty();
    assertThat(MigrationStatus.problems(FOLLOWED, 61_001))
        .extracting(Finding::code)
        .containsExactly("migration-behind");
    assertThat(MigrationStatus.problems(FOLLOWED.toBuilder().setProblem("down").build(), 1_000))
        .extracting(Finding::code)
        .containsExactly("migration-behind");
    assertThat(
            MigrationStatus.problems(FOLLOWED.toBuilder().clearDatabaseFollows().build(), 99_000))
        .isEmpty();
  }

  @Test
  void the_bytes_are_those_of_level_7() {
    MigrationRecord whole =
        FOLLOWED.toBuilder()
            .setSource(
                MigrationSource.newBuilder()
                    .setJournal("j")
                    .setSnapshotStore("s")
                    .setStateStore("d")
                    .setReadJournal("r")
                    .setNamesTags(true)
                    .addTags("t")
                    .setLeavesUnlistedIds(true))
            .setRequest(
                MigrationRequest.newBuilder()
                    .setVerb(MigrationRequest.Verb.ROLLBACK)
                    .setNumber(2)
                    .addAllOptions(Stream.of(Migration.Option.values()).map(Enum::name).toList())
                    .setIsOpen(true)
                    .setFailure("f"))
            .setProblem("p")
            .setStep(MigrationStep.newBuilder().setName("n").setDone(3).setTotal(4))
            .putRefused("id", "why")
            .addWarnings("w")
            .setVerification(
                MigrationVerification.newBuilder()
                    .setSame(5)
                    .setDifferent(6)
                    .setBehind(7)
                    .setFailed(8)
                    .putFindings("id", "what")
                    .addWarnings("v")
                    .addUnknownTypes("u"))
            .setBase(CutPosition.newBuilder().setCut(9).addGenerations(10))
            .setAtCutover(DatabasePosition.newBuilder().setEvent(11).setState(12))
            .setChecked(DatabasePosition.newBuilder().setEvent(13).setState(14))
            .setHasErasures(true)
            .addAnnounced(16)
            .setCutoverMillis(17)
            .putOffsets("t", "15")
            .addStatements("sql")
            .build();
    String phases =
        Stream.of(Migration.Phase.values())
            .map(phase -> phase + "=" + Phase.valueOf(phase.name()).getNumber())
            .collect(Collectors.joining(" "));

    assertThat(Path.of("src/test/resources/golden/migration-level-7.txt"))
        .hasContent(
            "record " + HexFormat.of().formatHex(whole.toByteArray()) + "\nphases " + phases);
  }
}

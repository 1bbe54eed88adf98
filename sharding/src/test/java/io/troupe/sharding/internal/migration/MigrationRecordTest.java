package io.troupe.sharding.internal.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.Migration;
import io.troupe.sharding.internal.proto.migration.DatabaseMark;
import io.troupe.sharding.internal.proto.migration.MigrationRecord;
import io.troupe.sharding.internal.proto.migration.MigrationRecord.Phase;
import io.troupe.sharding.internal.proto.migration.MigrationRequest;
import io.troupe.sharding.internal.proto.migration.MigrationSource;
import io.troupe.sharding.internal.proto.migration.WorkerLag;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Erase;
import io.troupe.sharding.ring.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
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
  void a_record_of_level_7_opens_as_a_migration_without_triggers() throws IOException {
    List<String> lines =
        Files.readAllLines(Path.of("src/test/resources/golden/migration-level-7.txt"));
    MigrationRecord stored =
        MigrationRecord.parseFrom(HexFormat.of().parseHex(lines.get(0).split(" ", 2)[1]));
    Migration now = MigrationStatus.of(stored, 3_000);

    assertThat(stored.getSource().getJournal()).isEqualTo("j");
    assertThat(stored.getBase().getCut()).isEqualTo(9);
    assertThat(stored.getAtCutover().getEvent()).isEqualTo(11);
    assertThat(stored.getRequest().getOptionsList()).allSatisfy(Migration.Option::valueOf);
    assertThat(now.hasTriggers()).isFalse();
    assertThat(now.refused()).containsOnlyKeys("id");
    assertThat(now.statements()).containsExactly("sql");
    assertThat(now.verification().orElseThrow().failed()).isEqualTo(8);
    assertThat(
            Stream.of(Migration.Phase.values())
                .map(phase -> phase + "=" + Phase.valueOf(phase.name()).getNumber())
                .collect(Collectors.joining(" ", "phases ", "")))
        .isEqualTo(lines.get(1));
  }

  @Test
  void the_new_bytes_are_those_of_level_8() {
    MigrationRecord whole =
        FOLLOWED.toBuilder()
            .setSource(
                MigrationSource.newBuilder()
                    .addMoreJournals("j")
                    .addMoreSnapshotStores("s")
                    .addMoreStateStores("d"))
            .setRequest(
                MigrationRequest.newBuilder()
                    .addOptions(Migration.Option.NO_TRIGGERS.name())
                    .addLeftWorkers("p")
                    .setIsRefused(true))
            .putMarks(
                "j",
                DatabaseMark.newBuilder()
                    .setMigration(1)
                    .setPhase("cut-over")
                    .setWorker(2)
                    .setCounter(3)
                    .setFingerprint("f")
                    .setIsFenced(true)
                    .setRefusedOffsets(4)
                    .build())
            .setComparesAll(true)
            .setHasOldNode(true)
            .setIsFinal(true)
            .addWorkers(WorkerLag.newBuilder().setName("p/k").setLag(5).setProblem("why"))
            .addLeftBehind("what")
            .addLeftWorkers("p/k")
            .setIsCuttingOver(true)
            .addReplaced("j")
            .build();
    Command removal =
        Command.newBuilder()
            .setWorker(6)
            .setErase(Erase.newBuilder().setPersistenceId("a").setIsOfCopy(true))
            .build();

    assertThat(Path.of("src/test/resources/golden/migration-level-8.txt"))
        .hasContent(
            "record %s\nremoval %s"
                .formatted(
                    HexFormat.of().formatHex(whole.toByteArray()),
                    HexFormat.of().formatHex(removal.toByteArray())));
  }
}

package io.troupe.persistence;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("structure")
class ArchitectureTest {
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .withImportOption(file -> !file.contains("/io/troupe/testing/"))
          .importPackages("io.troupe");

  @Test
  void the_module_depends_on_no_other_module_of_troupe() {
    noClasses()
        .should()
        .dependOnClassesThat(
            com.tngtech.archunit.base.DescribedPredicate.describe(
                "are of another module",
                used ->
                    used.getPackageName().startsWith("io.troupe")
                        && !used.getPackageName().startsWith("io.troupe.persistence")))
        .check(CLASSES);
  }

  @Test
  void the_public_api_knows_neither_pekko_nor_leveldb_nor_the_plugins() {
    noClasses()
        .that()
        .resideInAPackage("io.troupe.persistence")
        .should()
        .dependOnClassesThat(
            resideInAnyPackage(
                    "org.apache.pekko..",
                    "org.iq80..",
                    "org.fusesource..",
                    "io.troupe.persistence.*..")
                .and(resideOutsideOfPackage("org.apache.pekko.annotation")))
        .check(CLASSES);
  }

  /** What each package shows to the others. All else is its own business. */
  private static final Map<String, Set<String>> SHOWN =
      Map.of(
          "database",
          Set.of(
              "CheckedValue",
              "Cursor",
              "Database",
              "DatabaseFiles",
              "DatabaseOptions",
              "FileCheck",
              "FoundDatabase",
              "JournalDamage",
              "KeyRanges",
              "LogFile",
              "LogPart",
              "LogScan",
              "LogWriter",
              "Manifest",
              "MergedTables",
              "Puts",
              "RecentEntries",
              "Scrub",
              "SortedEntries",
              "StateDatabase",
              "StateOptions",
              "StoredEntries",
              "TableFile",
              "TableRound"),
          "commit",
          Set.of(
              "BackgroundThread",
              "Backup",
              "GroupCommit",
              "JournalSettings",
              "NewDirectory",
              "RangeDeletions",
              "StoreDirectory",
              "WrongDirectory"),
          "store",
          Set.of(
              "EventRecord",
              "EventStore",
              "JournalReader",
              "NewJournal",
              "PersistentReprCodec",
              "QueryPage",
              "QueryPages",
              "RejectedException",
              "Signals",
              "StateRecord",
              "StateStore",
              "StoredEvent"),
          "leveldb",
          Set.of(
              "LeveldbJournal",
              "JournalOfLogs",
              "LeveldbReadJournal",
              "LeveldbReadJournalProvider",
              "LeveldbStateStore",
              "LeveldbStateStoreProvider",
              "ScalaReadJournal",
              "ScalaStateStore"),
          "tools",
          Set.of("JournalFiles"),
          "migration",
          Set.of("Migration"),
          "upgrade",
          Set.of("EarlierState", "JournalFromFormat3"),
          "state",
          Set.of("StateDirectory"),
          "snapshot",
          Set.of("DurableSnapshotStore"));

  @Test
  void the_packages_show_what_others_need_and_no_more() {
    SHOWN.forEach((name, shown) ->
        assertThat(
                CLASSES.stream()
                    .filter(type -> type.getPackageName().equals("io.troupe.persistence." + name))
                    .filter(type -> type.isTopLevelClass())
                    .filter(type -> type.getModifiers().contains(JavaModifier.PUBLIC))
                    .map(JavaClass::getSimpleName))
            .as(name)
            .containsExactlyInAnyOrderElementsOf(shown));
  }

  /** The dependency is optional: it comes with troupe-sharding. */
  @Test
  void the_journal_does_without_rocksdb() {
    noClasses()
        .that()
        .resideOutsideOfPackage("io.troupe.persistence.state")
        .should()
        .dependOnClassesThat(resideInAnyPackage("org.rocksdb..", "io.troupe.persistence.state"))
        .check(CLASSES);
  }

  @Test
  void no_package_depends_on_one_that_depends_on_it() {
    slices().matching("io.troupe.persistence.(*)..").should().beFreeOfCycles().check(CLASSES);
  }

  @Test
  void nothing_uses_java_serialization() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(ObjectOutputStream.class, ObjectInputStream.class)
        .check(CLASSES);
  }
}

package io.troupe.actors;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.troupe.protocols.raft.RaftMessage;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What this module may know, and what of it others may. */
@Tag("structure")
class ArchitectureTest {
  private static final JavaClasses ACTORS =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          // Generated code is half of all. Its interfaces show which messages use which.
          .withImportOption(file -> !file.contains("/proto/") || file.contains("OrBuilder"))
          .importPackages("io.troupe.actors");

  @Test
  void it_knows_the_protocols_and_the_files_of_persistence_and_nothing_else_of_troupe() {
    noClasses()
        .should()
        .dependOnClassesThat(
            describe(
                "are of another room",
                (JavaClass used) ->
                    used.getPackageName().startsWith("io.troupe")
                        && !used.getPackageName().startsWith("io.troupe.actors")
                        && !used.getPackageName().startsWith("io.troupe.protocols")
                        && !used.getPackageName().equals("io.troupe.persistence")
                        && !used.getPackageName().equals("io.troupe.persistence.internal.settings")
                        && !used.getPackageName().equals("io.troupe.persistence.internal.tracing")
                        // All modules check Pekko in one way.
                        && !used.getName()
                            .matches(".*[.](PekkoFeature|PekkoVersion|PluginContract)")
                        // A node opens the embedded journal before its actors start.
                        && !used.getName()
                            .matches(
                                "io.troupe.persistence.leveldb.(LeveldbJournal.*|JournalOfLogs)")
                        // What the surroundings of a node open for the states of groups.
                        && !used.getName()
                            .matches(
                                "io.troupe.persistence.(database.State(Database|Options)|state.StateDirectory)")))
        .check(ACTORS);
  }

  @Test
  void the_packages_know_each_other_one_way() {
    slices().matching("io.troupe.actors.internal.(*)..").should().beFreeOfCycles().check(ACTORS);
  }

  @Test
  void the_packages_of_a_group_know_each_other_one_way() {
    slices().matching("io.troupe.actors.internal.(**)").should().beFreeOfCycles().check(ACTORS);
  }

  /** The facade is built on the node and the spi, so neither may go back through it. */
  @Test
  void no_class_uses_the_facade() {
    noClasses()
        .that()
        .doNotBelongToAnyOf(Troupe.class)
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(Troupe.class)
        .check(ACTORS);
  }

  /** The node implements the spi. */
  @Test
  void the_spi_does_not_use_the_node() {
    noClasses()
        .that()
        .resideInAPackage("io.troupe.actors.spi")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("io.troupe.actors.internal.node")
        .check(ACTORS);
  }

  @Test
  void only_its_actor_holds_a_replica() {
    noClasses()
        .that()
        .haveNameNotMatching(".*[.]Replica(Actor|Behavior)?([$].*)?")
        .should()
        .dependOnClassesThat()
        .haveFullyQualifiedName("io.troupe.actors.internal.group.replica.Replica")
        .check(ACTORS);
  }

  /** The simulation of the protocol would never see a message that is made here. */
  @Test
  void raft_messages_are_made_by_the_protocol_or_decoded() {
    noClasses()
        .that()
        .resideOutsideOfPackage("io.troupe.actors.internal.wire..")
        .should()
        .accessTargetWhere(
            describe(
                "the target is a constructor or static method of a Raft message",
                access -> makesRaftMessage(access.getTargetOwner(), access.getName())))
        .check(ACTORS);
  }

  @Test
  void the_gateway_knows_no_protocol_but_the_support_between_nodes() {
    noClasses()
        .that()
        .resideInAPackage("io.troupe.actors.internal.transport")
        .should()
        .dependOnClassesThat(
            resideInAPackage("io.troupe.protocols.*..")
                .and(not(resideInAPackage("io.troupe.protocols.support"))))
        .check(ACTORS);
  }

  @Test
  void the_actors_do_not_know_how_their_messages_become_bytes() {
    noClasses()
        .that()
        .resideOutsideOfPackage("io.troupe.actors.internal.wire..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("troupe.shaded.protobuf..", "io.troupe.actors.internal.wire.proto..")
        .check(ACTORS);
  }

  /**
   * The thread that starts a node blocks anyway. Once, on old data, it also waits for its peers.
   */
  @Test
  void nothing_sleeps_blocks_for_an_answer_or_asks() {
    noClasses()
        .that()
        .doNotHaveSimpleName("OlderNodeCheck")
        .should()
        .callMethod(Thread.class, "sleep", long.class)
        .orShould()
        .callMethodWhere(
            describe(
                "the caller blocks for a future",
                call ->
                    call.getTargetOwner().getName().equals("scala.concurrent.Await$")
                        || (call.getTargetOwner().isAssignableTo(java.util.concurrent.Future.class)
                            && (call.getName().equals("get") || call.getName().equals("join")))))
        .orShould()
        .dependOnClassesThat()
        .haveNameMatching(
            "org\\.apache\\.pekko\\.(pattern\\.Patterns|actor\\.typed\\..*AskPattern.*)")
        .check(ACTORS);
  }

  @Test
  void nothing_relies_on_java_serialization() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(ObjectInputStream.class, ObjectOutputStream.class)
        .check(ACTORS);
    noClasses().that().areRecords().should().implement(java.io.Serializable.class).check(ACTORS);
  }

  /** A snapshot is durable only if the names of all directories above it are. */
  @Test
  void directories_are_made_so_that_they_survive_a_power_loss() {
    noClasses()
        .should()
        .callMethodWhere(
            describe(
                "the caller makes a directory and does not sync its name",
                call ->
                    call.getTargetOwner().isEquivalentTo(Files.class)
                        && call.getName().startsWith("createDirector")))
        .check(ACTORS);
  }

  @Test
  void state_is_not_kept_in_static_fields() {
    fields().that().areStatic().should().haveModifier(JavaModifier.FINAL).check(ACTORS);
  }

  /** By reflection: classes of other modules are known to ArchUnit by their names only. */
  private static boolean makesRaftMessage(JavaClass owner, String member) {
    return owner.getName().startsWith(RaftMessage.class.getName())
        && (member.equals("<init>")
            || Stream.of(owner.reflect().getMethods())
                .anyMatch(
                    it -> it.getName().equals(member) && Modifier.isStatic(it.getModifiers())));
  }
}

package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Troupe;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.rig.NodeSettings;
import io.troupe.rig.Rig;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.io.Serializable;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.RecipientRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.cluster.sharding.typed.GetShardRegionState;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.sharding.typed.javadsl.ShardedDaemonProcess;
import org.apache.pekko.cluster.sharding.typed.scaladsl.ClusterShardingSetup;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The switch's keys and refusals. The conformance suite shows how switched entities behave. */
@Tag("ci")
class SwitchTest {
  private static final String INCLUDE = "include required(\"troupe-switch\")\n";
  private static final String UNSWITCHED =
      NodeSettings.GUEST + "troupe.sharding.switch.enabled = off\n";
  private static final String ON_TROUPE = "/system/troupe-region-";
  private static final String ON_PEKKO = "/system/sharding/";

  private record Where(ActorRef<String> replyTo) implements Serializable {}

  private static Behavior<Where> tellingItsPath() {
    return Behaviors.receive((context, where) -> {
      where.replyTo().tell(context.getSelf().path().toStringWithoutAddress());
      return Behaviors.same();
    });
  }

  private static Entity<Where, ?> entity(String type) {
    return Entity.of(EntityTypeKey.create(Where.class, type), any -> tellingItsPath());
  }

  private static String pathOf(ActorSystem<?> system, RecipientRef<Where> actor) {
    return get(
        AskPattern.<Where, String>ask(actor, Where::new, Waiting.PATIENCE, system.scheduler()));
  }

  private static String startTyped(ActorSystem<?> system, String type) {
    ClusterSharding.get(system).init(entity(type));
    return pathOf(system, ClusterSharding.get(system).entityRefFor(entity(type).typeKey(), "a"));
  }

  private static String startClassic(ActorSystem<?> system, String type) {
    var extractor =
        new ShardRegion.HashCodeMessageExtractor(1) {
          @Override
          public String entityId(Object message) {
            return "a";
          }
        };
    var sharding = org.apache.pekko.cluster.sharding.ClusterSharding.get(system);
    sharding.start(type, Adapter.props(SwitchTest::tellingItsPath), extractor);
    return pathOf(system, Adapter.<Where>toTyped(sharding.shardRegion(type)));
  }

  private static String startDaemon(ActorSystem<?> system, String name) {
    TestProbe<String> paths = TestProbe.create(system);
    Behavior<Where> worker =
        Behaviors.setup(context -> {
          context.getSelf().tell(new Where(paths.getRef()));
          return tellingItsPath();
        });
    ShardedDaemonProcess.get(system).init(Where.class, name, 1, number -> worker);
    return paths.receiveMessage(Waiting.PATIENCE);
  }

  private static ActorRef<Where> startSingleton(ActorSystem<?> system) {
    return ClusterSingleton.get(system).init(SingletonActor.of(tellingItsPath(), "billing"));
  }

  private static Config switched(String settings) {
    return ConfigFactory.load(ConfigFactory.parseString(INCLUDE + settings));
  }

  private static List<String> problemsOf(ActorSystem<?> system) {
    return Waiting.untilPresent("health", ShardingAdmin.get(system)::health).problems();
  }

  @Test
  void each_type_runs_on_the_side_that_lists_it_and_a_misspelt_one_on_neither() {
    String lists =
        """
        troupe.sharding.switch {
          on-pekko = [Old, OldClassic, sharded-daemon-process-old, Crat]
          on-troupe = [New, NewClassic, sharded-daemon-process-new]
        }
        """;
    try (Rig cluster = Rig.of(1).settings(INCLUDE + lists).start()) {
      ActorSystem<?> node = cluster.system();

      assertThat(
              List.of(
                  startTyped(node, "New"),
                  startClassic(node, "NewClassic"),
                  startDaemon(node, "new")))
          .allMatch(path -> path.startsWith(ON_TROUPE));
      assertThat(
              List.of(
                  startTyped(node, "Old"),
                  startClassic(node, "OldClassic"),
                  startDaemon(node, "old")))
          .allMatch(path -> path.startsWith(ON_PEKKO));
      assertThat(pathOf(node, startSingleton(node))).startsWith("/system/singletonManager");
      for (String type : List.of("Old", "New")) {
        TestProbe<ShardRegion.CurrentShardRegionState> states = TestProbe.create(node);
        ClusterSharding.get(node)
            .shardState()
            .tell(new GetShardRegionState(entity(type).typeKey(), states.getRef()));
        assertThat(states.receiveMessage(Waiting.PATIENCE).getShards())
            .flatMap(ShardRegion.ShardState::getEntityIds)
            .containsExactly("a");
      }
      assertThatThrownBy(() -> startTyped(node, "Cart"))
          .isInstanceOf(TroupeConfigurationException.class)
          .hasMessageContainingAll("Cart", "Crat", "troupe.sharding.switch.on-pekko", "spelling");
      assertThatThrownBy(() -> startClassic(node, "Cart")).hasMessageContaining("Crat");
      assertThatThrownBy(() -> startDaemon(node, "carts"))
          .hasMessageContaining("sharded-daemon-process-carts");
    }
  }

  /** HOCON looks for an include without {@code classpath} beside the including resource. */
  @Test
  void the_include_of_the_readme_works_in_a_folder_of_the_class_path(@TempDir Path resources)
      throws IOException {
    Files.write(
        Files.createDirectory(resources.resolve("config")).resolve("production.conf"),
        Files.readAllLines(Path.of("../../../README.md")).stream()
            .filter(line -> line.startsWith("include "))
            .toList());

    try (var loader = new URLClassLoader(new URL[] {resources.toUri().toURL()})) {
      Config config = ConfigFactory.parseResources(loader, "config/production.conf");

      assertThat(config.getBoolean("troupe.sharding.switch.enabled")).isTrue();
    }
  }

  @Test
  void a_type_in_both_lists_is_refused() {
    Config config = switched("troupe.sharding.switch { on-pekko = [A, B], on-troupe = [B] }");

    assertThatThrownBy(() -> Troupe.check("lists", config))
        .hasMessageContaining("on-troupe names [B] too; keep each type in one list");
  }

  @Test
  void
      entities_and_singletons_are_switched_without_a_cluster_and_with_another_list_of_extensions() {
    String settings =
        """
        troupe.sharding.switch.singletons = on
        pekko.library-extensions = [
          "org.apache.pekko.actor.typed.internal.adapter.ActorSystemAdapter$LoadTypedExtensions"]
        """;
    try (Rig cluster =
        Rig.of(1).settings(INCLUDE + NodeSettings.NO_NETWORK + settings).startUnready()) {
      ActorSystem<?> node = cluster.system();

      assertThat(startTyped(node, "Cart")).startsWith(ON_TROUPE);
      assertThat(pathOf(node, startSingleton(node))).startsWith(ON_TROUPE);
    }
  }

  @Test
  void the_sharding_that_a_test_has_set_up_stays_in_force() {
    ClusterShardingSetup stub =
        new ClusterShardingSetup(any -> {
          throw new UnsupportedOperationException("the stub");
        });
    ActorSystem<Void> system =
        ActorSystem.create(
            Behaviors.empty(), "stub", BootstrapSetup.create(switched("")).and(stub));
    try {
      assertThatThrownBy(() -> ClusterSharding.get(system)).hasMessage("the stub");
    } finally {
      ActorTestKit.shutdown(system);
    }
  }

  /** A library's extension that asks for sharding. Pekko creates it. */
  public static final class Eager extends AbstractExtensionId<Extension> {
    @Override
    public Extension createExtension(ExtendedActorSystem system) {
      return org.apache.pekko.cluster.sharding.ClusterSharding.get(system);
    }
  }

  @Test
  void an_extension_that_has_started_before_the_switch_is_refused_and_the_named_fix_works() {
    String eager = "[\"" + Eager.class.getName() + "\"]";
    try (Rig cluster = Rig.of(1).settings(INCLUDE).build()) {
      assertThatThrownBy(() ->
              cluster.startUnready(
                  "node-1", "pekko.library-extensions = " + eager + " ${pekko.library-extensions}"))
          .isInstanceOf(TroupeConfigurationException.class)
          .hasMessageContainingAll(
              "sharding.ClusterSharding cannot be switched", "pekko.extensions");

      assertThat(startClassic(cluster.start("node-1", "pekko.extensions = " + eager), "Cart"))
          .startsWith(ON_TROUPE);
    }
  }

  @Test
  @Tag("full")
  void an_unswitched_newcomer_is_reported_and_a_switched_newcomer_beside_it_ends() {
    try (LoggedWarnings log = new LoggedWarnings("mixed");
        Rig cluster =
            Rig.of(1)
                .systemName("mixed")
                .settings(INCLUDE + "troupe.sharding.switch.singletons = on")
                .start()) {
      ActorSystem<?> serving = cluster.system();
      startTyped(serving, "Order");
      startTyped(serving, "Cart");
      ActorSystem<?> unswitched = cluster.start("unswitched", UNSWITCHED);
      ReplicatedSharding.get(unswitched).init(entity("Order"));
      ClusterSharding.get(unswitched).init(entity("Cart"));
      startSingleton(unswitched);

      untilAsserted(() ->
          assertThat(String.join("\n", problemsOf(serving)))
              .contains("Cart", "on Pekko at " + unswitched.address(), "may run twice"));

      ActorSystem<?> newcomer = cluster.startUnready("newcomer", NodeSettings.GUEST);
      startSingleton(newcomer);
      get(newcomer.getWhenTerminated());
      cluster.stop("unswitched");

      untilAsserted(() -> assertThat(problemsOf(serving)).noneMatch(it -> it.contains("switched")));
      assertThat(startTyped(serving, "Cart")).startsWith(ON_TROUPE);
      assertThat(log.lines())
          .noneMatch(line -> line.contains("switched") && line.contains("Order"))
          .satisfiesOnlyOnce(
              line -> assertThat(line).startsWith("In this cluster").contains("Cart"))
          .satisfiesOnlyOnce(
              line -> assertThat(line).startsWith("This node ends").contains("singleton billing"));
    }
  }

  @Test
  @Tag("full")
  void a_switched_node_that_unswitched_members_refuse_names_the_fix() {
    try (LoggedWarnings log = new LoggedWarnings("rolling");
        Rig cluster = Rig.of(1).systemName("rolling").startUnready()) {
      get(cluster.startUnready("switched", INCLUDE + NodeSettings.GUEST).getWhenTerminated());

      assertThat(log.lines())
          .satisfiesOnlyOnce(line -> assertThat(line).contains("A rolling update cannot switch"));
    }
  }
}

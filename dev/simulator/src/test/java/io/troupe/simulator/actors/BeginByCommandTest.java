package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.AdminResult;
import io.troupe.sharding.ring.Placement;
import io.troupe.simulator.Loss;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With {@code bootstrap = command}, only a command begins a store (I88). */
@Steps.Given(settings = BootstrapSteps.BY_COMMAND + BootstrapSteps.SEEDS)
class BeginByCommandTest extends BootstrapSteps {
  @Test
  void the_nodes_wait_for_the_command_and_refuse_a_second_one() {
    all().forEach(node -> requireWaits(node, "run `troupe init`"));
    CompletionStage<?> early = write(2, "anna");
    CompletableFuture<AdminResult<Placement>> drain =
        world.admin(0).drain(world.nodes().get(2)).toCompletableFuture();
    world.pass(Duration.ofSeconds(1));
    assertThat(drain).as("a job that needs a store").isDone();
    requireRefused(drain, "run `troupe init`");

    assertThat(requireDone(world.admin(1).init()).nodes()).hasSize(3);

    world.get(early);
    awaitOneCluster();
    requireRefused(world.admin(0).init(), "has a store already", "not in each deployment");
    assertThat(world.get(read(0, "anna"))).isTrue();
  }

  @Test
  void of_several_commands_at_once_one_is_done() {
    List<CompletionStage<AdminResult<Placement>>> commands =
        Stream.of(0, 1, 2, 2).map(node -> world.admin(node).init()).toList();

    assertThat(commands.stream().map(world::get))
        .satisfiesOnlyOnce(it -> assertThat(it).isInstanceOf(AdminResult.Done.class))
        .noneMatch(AdminResult.Unknown.class::isInstance);
    requireWrites();
  }

  @Test
  void a_command_without_a_founder_changes_nothing() {
    world.kill(2);
    requireRefused(world.admin(0).init(), "the bootstrap nodes [n3] do not answer");

    world.node(2).restart();
    world.pass(Duration.ofSeconds(10));
    all().forEach(node -> requireWaits(node, "run `troupe init`"));
    assertThat(world.leader()).as("the leader of the ring group").isEmpty();
    requireDone(world.admin(2).init());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "troupe.sharding.shards = 5 | node n3 has troupe.sharding.shards = 5, not 2",
        "troupe.sharding.bootstrap = automatic | node n3 does not wait for a command"
      })
  @Tag("ci")
  @OwnWorld
  void a_founder_with_other_settings_is_named(String setting, String refusal) {
    run(
        3,
        "",
        () -> {
          startEmpty(2, setting);
          requireRefused(world.admin(0).init(), refusal);
          assertThat(world.leader()).as("the leader of the ring group").isEmpty();
        });
  }

  @Test
  @Tag("ci")
  void a_command_that_a_crash_has_interrupted_can_be_repeated() {
    world.lose(parcel -> world.leader().isPresent());
    assertThat(world.get(world.admin(0).init())).isInstanceOf(AdminResult.Unknown.class);
    world.restartAll(Loss.EVERYTHING);
    world.lose(parcel -> false);
    world.pass(Duration.ofSeconds(10));

    if (world.placements().isEmpty()) {
      requireDone(world.admin(1).init());
    }
    awaitHolders(3);
  }

  @Test
  void founders_without_their_volumes_wait_and_go_on_when_these_return() {
    requireDone(world.admin(0).init());
    world.get(write(0, "anna"));
    all().forEach(world::kill);
    all().forEach(this::unmount);
    CompletableFuture<Boolean> read = read(0, "anna");
    world.pass(A_WHILE);
    all().forEach(node -> requireWaits(node, "start its nodes with their volumes"));
    assertThat(read).isNotDone();

    mount(2);
    world.pass(Duration.ofSeconds(5));
    requireWaits(0, "waits for that of the node at pekko://simulated@n3:1");
    requireRefused(world.admin(0).init(), "n3:1 has a store already");
    world.pass(A_WHILE);
    assertThat(world.problemsAt(2).toString())
        .contains("the volumes of the empty nodes are mounted");
    mount(1);
    assertThat(world.get(read(1, "anna"))).isTrue();
  }

  @Test
  @Tag("ci")
  @Given(nodes = 4)
  void founders_that_a_node_of_their_store_looks_for_do_not_advise_the_command() {
    requireDone(world.admin(0).init());
    awaitHolders(4);
    Stream.of(0, 1, 2).forEach(world::kill);
    Stream.of(0, 1, 2)
        .forEach(node ->
            startEmpty(
                node,
                "troupe.gateway.contact-points = [], pekko.cluster.seed-nodes = ["
                    + N1
                    + ", "
                    + N2
                    + "]"));

    world.pass(Duration.ofSeconds(10));

    assertThat(world.admin(0).readiness().reasons().toString())
        .contains("n4:1")
        .doesNotContain("troupe init");
    requireRefused(world.admin(0).init(), "n4:1 has a store already");
  }

  @Test
  @Given(settings = SOLE_FOUNDER)
  void a_sole_founder_that_has_lost_its_disk_and_starts_first_waits_and_is_filled() {
    requireDone(world.admin(2).init());
    awaitHolders(3);
    world.get(write(0, "anna"));
    all().forEach(world::kill);
    startEmpty(0, "pekko.cluster.seed-nodes = [" + N1 + "], troupe.gateway.contact-points = []");
    CompletableFuture<Boolean> read = read(0, "anna");
    world.pass(A_WHILE);
    assertThat(read).isNotDone();
    requireWaits(0, "has found no store");

    world.all().forEach(ActorNode::restart);
    awaitHolders(3);
    assertThat(world.get(read(0, "anna"))).isTrue();
  }

  @Test
  @Tag("ci")
  @Given(nodes = 4)
  void a_silent_contact_point_may_have_a_store_and_a_restore_goes_on_without_it(
      @TempDir Path backups) {
    requireDone(world.admin(0).init());
    awaitHolders(4);
    world.get(write(0, "anna"));
    requireDone(world.admin(0).backup(backups.toUri(), true, progress -> {}));
    all().forEach(world::kill);
    Stream.of(0, 1, 2).forEach(node -> startEmpty(node, ""));
    requireRefused(world.admin(0).init(), "[pekko://simulated@n4:1] do not answer");
    world.node(3).restart();
    world.pass(Duration.ofSeconds(5));
    requireRefused(world.store(0).bootstrap().begin(true), "n4:1 has a store already");
    world.kill(3);
    world.pass(Duration.ofSeconds(5));
    world.forgetTerms();

    requireDone(world.store(0).bootstrap().begin(true));
    CompletableFuture<Boolean> read = read(1, "anna");
    world.restartAfter(2, Duration.ofSeconds(3));
    world.pass(Duration.ofSeconds(5));
    assertThat(read).as("an answer before the restore").isNotDone();
    assertThat(world.problemsAt(2).toString()).contains("a restore has bootstrapped its cluster");
    requireRefused(world.admin(1).init(), "waits for a restore");
    SteppedRestore.run(
        world, NodeProcess.of(world.all().get(2)), backups.toUri(), Integer.MAX_VALUE);
    assertThat(world.get(read(1, "anna"))).isTrue();

    world.node(3).restart();
    world.pass(Duration.ofSeconds(5));
    assertThat(world.problemsAt(0).toString()).contains("node n4", "is turned away");
    world.kill(3);
    world.kill(1);
    world.restart(0);
    world.kill(2);
    world.pass(Duration.ofSeconds(5));
    assertThat(world.problemsAt(0).toString()).doesNotContain("until a backup is restored");
  }

  @Test
  @Tag("ci")
  @Given(nodes = 5, settings = "troupe.sharding.replace-lost-disk-after = 10s")
  void five_nodes_are_replaced_in_turn_without_a_command_or_a_lost_write() {
    requireDone(world.admin(0).init());
    awaitHolders(5);
    List<String> written = new ArrayList<>();
    for (int node = 0; node < 5; node++) {
      startEmpty(node, "");
      for (int second = 0; !world.admin(node).readiness().isYes(); second++) {
        assertThat(second).as("seconds until n%d is ready", node + 1).isLessThan(90);
        written.add("id-" + written.size());
        world.get(write((node + 1 + second % 4) % 5, written.get(written.size() - 1)));
        world.pass(Duration.ofSeconds(1));
      }
    }
    awaitHolders(5);
    awaitOneCluster();
    assertThat(written).isNotEmpty().allMatch(id -> world.get(read(0, id)));
  }
}

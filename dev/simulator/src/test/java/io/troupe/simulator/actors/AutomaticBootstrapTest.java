package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Without a command, a laptop founds no store if there may be one already. */
@Tag("ci")
class AutomaticBootstrapTest extends BootstrapSteps {
  private static final String NO_CONTACTS = "troupe.gateway.contact-points = []\n";

  @ParameterizedTest
  @ValueSource(strings = {SEEDS, DISCOVERY})
  @OwnWorld
  void a_first_start_and_a_restart_without_one_node_each_form_one_cluster(String finding) {
    run(
        3,
        finding,
        () -> {
          awaitHolders(3);
          awaitOneCluster();
          requireRefused(world.admin(0).init(), "has a store already");
          all().forEach(world::kill);
          world.node(2).restart();
          world.pass(Duration.ofSeconds(50));
          assertThat(world.pekko().clusters()).containsValue(0);
          assertThat(world.problemsAt(2).toString()).contains("is in no Pekko Cluster yet");
          assertThat(world.admin(2).readiness().reasons().toString()).contains("Start a majority");

          world.node(1).restart();
          awaitOneCluster();
          requireWrites();
          assertThat(world.problemsAt(2).toString()).doesNotContain("Pekko Cluster");
        });
  }

  @ParameterizedTest(name = "{1}")
  @CsvSource(
      delimiter = '|',
      value = {
        SEEDS_IN_A_LINE + " | is the only bootstrap node, and has not heard from",
        "pekko.cluster.seed-nodes = [" + N2 + "] | has not joined",
        "pekko.cluster.seed-nodes = [] | start Troupe on [pekko://simulated@n2",
        "troupe.gateway.contact-points = [] | list all nodes in troupe.gateway.contact-points",
        "troupe.sharding.founding-nodes = [n2] | is none of the bootstrap nodes [n2]"
      })
  @OwnWorld
  void a_lone_node_says_what_it_waits_for(String setting, String reason) {
    run(
        3,
        SOLE_FOUNDER,
        () -> {
          loseAll();
          startEmpty(0, setting);
          world.pass(Duration.ofSeconds(12));
          requireWaits(0, reason);
          requireRefused(world.admin(0).init(), "does not wait for a command");
        });
  }

  private static final String SEEDS_IN_A_LINE =
      "pekko.cluster.seed-nodes = [" + N1 + ", " + N2 + "]";

  @Test
  @Given(settings = SOLE_FOUNDER + SEEDS)
  void a_sole_founder_founds_when_its_seed_nodes_have_answered() {
    loseAll();
    world.node(0).restart();
    world.pass(A_WHILE);
    requireWaits(0, "has not heard from");
    world.all().forEach(ActorNode::restart);
    requireWritesOnceFounded();
  }

  @Test
  @Given(settings = "troupe.sharding.founding-nodes = [n1, n2]")
  void founders_that_have_not_joined_need_each_contact_point_to_have_no_store() {
    loseAll();
    world.node(0).restart();
    world.pass(Duration.ofSeconds(10));
    requireWaits(0, "start Troupe on [n2, ");
    world.node(1).restart();
    world.pass(Duration.ofSeconds(10));
    requireWaits(0, "start Troupe on [pekko://simulated@n3:1]");
    world.node(2).restart();
    requireWritesOnceFounded();
    assertThat(world.pekko().clusters().values()).containsOnly(0);
  }

  @Test
  @Given(settings = SOLE_FOUNDER + SEEDS)
  void a_sole_founder_that_has_lost_its_disk_founds_nothing_beside_its_store() {
    awaitGrowth();
    all().forEach(world::kill);
    world.node(2).restart();
    startEmpty(0, "");
    world.pass(A_WHILE);
    requireWaits(0, "n3:1 has a store already");
  }

  @Test
  @Given(settings = SOLE_FOUNDER + SEEDS)
  void a_sole_founder_that_knows_no_other_node_ends_its_second_store_when_they_find_it() {
    awaitGrowth();
    all().forEach(world::kill);
    world.pass(Duration.ofSeconds(1));
    world.forgetTerms();
    startEmpty(0, NO_CONTACTS + "pekko.cluster.seed-nodes = [" + N1 + "]");
    world.get(write(0, "of the second store"));

    world.all().forEach(ActorNode::restart);
    world.await("the second store goes on", world.store(0).bootstrap()::isSecondStore);
    world.kill(0);
  }

  private void awaitGrowth() {
    world.await(
        "the store has not grown",
        () -> world.store(0).ring().placement().filter(it -> it.nodes().size() == 3).isPresent());
    world.pass(A_WHILE);
    assertThat(placement().nodes()).hasSize(3);
    assertThat(placement().moves()).isEmpty();
  }

  private void requireWritesOnceFounded() {
    world.get(world.store(0).shards().placed());
    requireWrites();
  }
}

package io.troupe.simulator.actors;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.ring.Finding;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An empty process on a fourth machine starts with the id of the member n3. */
@Tag("ci")
@Steps.Given(nodes = 4)
class DuplicateIdTest extends StoreSteps {
  private static final int MEMBER = 2;
  private static final int SECOND = 3;

  @Override
  void run(int nodes, String settings, Runnable test) {
    newWorld(nodes, settings, Optional.empty(), test);
    IntStream.range(0, SECOND).forEach(node -> configure(node, node, 3));
    configure(SECOND, SECOND, 0);
    world.run();
  }

  @Override
  void prepare() {
    world.kill(SECOND);
    world.node(SECOND).wipe();
  }

  /** With two contact points, the second process never meets the member. */
  @ParameterizedTest
  @ValueSource(ints = {3, 2})
  void health_names_the_second_process_and_the_member_returns_from_a_restart(int contactPoints) {
    startSecond(contactPoints);
    requireNamed();

    world.kill(MEMBER);
    world.pass(ofSeconds(15));
    assertThat(addressOfMemberAt(0)).isEqualTo(address(MEMBER));
    assertThat(findingsAt(0)).hasSize(1);
    world.node(MEMBER).restart();
    awaitReady(MEMBER);
    requireNamed();

    world.restart(SECOND);
    requireNamed();

    world.kill(SECOND);
    awaitHolders(3);
    requireWrites();
  }

  @Test
  void members_that_have_all_restarted_do_not_take_the_second_process() {
    startSecond(3);
    world.pass(ofSeconds(1));

    configure(MEMBER, MEMBER, 4);
    IntStream.range(0, SECOND).forEach(world::restart);

    awaitReady(MEMBER);
    requireNamed();
  }

  @Test
  void a_second_process_that_has_met_the_others_first_gives_way_to_the_member() {
    Runnable mend = world.cutOff(MEMBER);
    world.pass(ofSeconds(5));
    startSecond(3);
    world.await("n3 is not replaced", () -> addressOfMemberAt(0).equals(address(SECOND)));

    mend.run();

    requireNamed();
  }

  @Test
  void a_machine_that_replaces_the_member_is_accepted_without_a_finding() {
    world.kill(MEMBER);
    startSecond(3);

    for (int second = 0; second < 15; second++) {
      world.pass(ofSeconds(1));
      running().forEach(node -> assertThat(findingsAt(node)).isEmpty());
    }
    assertThat(addressOfMemberAt(0)).isEqualTo(address(SECOND));
    awaitHolders(3);
  }

  @Test
  void a_second_process_replaces_the_member_if_it_is_restarted_after_the_member_has_gone() {
    startSecond(3);
    requireNamed();

    world.kill(MEMBER);
    world.restart(SECOND);

    awaitHolders(3);
    assertThat(addressOfMemberAt(0)).isEqualTo(address(SECOND));
  }

  private void requireNamed() {
    world.pass(ofSeconds(15));
    for (int node = 0; node < SECOND; node++) {
      assertThat(findingsAt(node))
          .as("the findings of node %d", node)
          .singleElement()
          .satisfies(it -> assertThat(it.nodes()).containsExactly(new NodeId("n3")))
          .extracting(Finding::line)
          .asString()
          .contains(address(SECOND), address(MEMBER), "troupe.node-id");
      assertThat(world.admin(node).readiness().reasons()).isEmpty();
    }
    assertThat(addressOfMemberAt(0)).isEqualTo(address(MEMBER));
    assertThat(world.admin(SECOND).readiness().reasons())
        .singleElement()
        .asString()
        .contains(address(MEMBER), "troupe.node-id");
    assertThat(world.admin(SECOND).liveness().reasons()).isEmpty();
  }

  private void awaitReady(int node) {
    world.await(
        () -> world.admin(node).readiness().isYes(),
        () -> "a node is not ready: " + world.admin(node).readiness().reasons());
  }

  private List<Finding> findingsAt(int node) {
    return world.admin(node).health().stream()
        .flatMap(health -> health.findings().stream())
        .filter(it -> it.code().equals("duplicate-node-id"))
        .toList();
  }

  private String addressOfMemberAt(int node) {
    return ReplicaHost.get(world.system(node)).addressOf(new NodeId("n3")).orElse("");
  }

  private void startSecond(int contactPoints) {
    configure(SECOND, MEMBER, contactPoints);
    world.node(SECOND).restart();
  }

  /** Gives a machine the id of a node, and the first few machines as its contact points. */
  private void configure(int machine, int node, int contactPoints) {
    String contacts =
        IntStream.range(0, contactPoints)
            .mapToObj(it -> '"' + address(it) + '"')
            .collect(Collectors.joining(", "));
    String settings =
        "troupe { node-id = %s, gateway.contact-points = [%s] }"
            .formatted(world.nodes().get(node), contacts);
    world.all().get(machine).configure(ConfigFactory.parseString(settings));
  }

  private String address(int machine) {
    return ActorWorld.addressOf(world.nodes().get(machine)).toString();
  }
}

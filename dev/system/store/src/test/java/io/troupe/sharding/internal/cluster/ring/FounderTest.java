package io.troupe.sharding.internal.cluster.ring;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.rig.NodeSettings;
import io.troupe.rig.Rig;
import io.troupe.sharding.internal.proto.ring.RingState;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node founds no store if there may be one already. */
@Tag("ci")
class FounderTest {
  private static final String ALONE = "troupe.sharding.founding-nodes = [node-1]\n";

  @TempDir Path directory;

  /** A node has no seed nodes if Cluster Bootstrap finds them. */
  @ParameterizedTest
  @ValueSource(strings = {"[]", "[${other}]", "[${other}, ${self}]", "[${self}, ${other}]"})
  void a_founder_waits_until_it_has_joined_if_it_may_meet_strangers(String seeds) {
    try (Rig cluster = Rig.of(2, directory).settings(ALONE).build()) {
      String settings =
          """
          self = "%s", other = "%s"
          pekko.cluster { seed-nodes = %s, seed-node-timeout = 1h }
          troupe.sharding.may-found-until = "3000-01-01T00:00:00Z"
          """
              .formatted(cluster.address("node-1"), cluster.address("node-2"), seeds);
      ActorSystem<?> system = cluster.startUnready("node-1", settings);
      Founder founder = founder(system);
      assertObjects(founder, "has not joined");

      until(
          "the node has joined",
          () -> {
            Cluster.get(system).manager().tell(Join.create(system.address()));
            return get(founder.objection()).isEmpty();
          });
    }
  }

  @Test
  void a_founder_proposes_nothing_beside_a_member_that_has_a_store() {
    try (Rig cluster = Rig.of(1, directory).startUnready()) {
      OtherStores.mark(cluster.startUnready("stranger"));
      Founder founder = founder(cluster.system("node-1"));

      untilAsserted(() -> assertObjects(founder, "has a store already"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"cluster", "remote"})
  void a_sole_founder_waits_until_it_has_heard_from_each_seed_node(String provider) {
    String settings =
        ALONE
            + "pekko { actor.provider = %s, cluster.seed-node-timeout = 100ms }"
                .formatted(provider);
    try (Rig cluster = Rig.of(2, directory).settings(settings).build()) {
      Founder founder = founder(cluster.startUnready("node-1"));
      untilAsserted(
          () -> assertObjects(founder, "has not heard from [" + cluster.address("node-2")));

      cluster.startUnready("node-2");
      until("the seed node has answered", () -> get(founder.objection()).isEmpty());
    }
  }

  @Test
  void a_founder_that_may_not_found_proposes_nothing() {
    try (Rig cluster = Rig.of(1, directory).build()) {
      Founder founder = founder(cluster.startUnready("node-1", "troupe.sharding.may-found = off"));

      assertObjects(founder, "may-found is off");
    }
  }

  @Test
  void a_founder_proposes_only_until_its_time_has_passed() {
    String until = "troupe.sharding.may-found-until = \"%d-01-01T00:00:00Z\"";
    try (Rig cluster = Rig.of(1, directory).build()) {
      assertObjects(founder(cluster.startUnready("node-1", until.formatted(2000))), "has passed");
      cluster.kill("node-1");

      assertThat(get(founder(cluster.startUnready("node-1", until.formatted(3000))).objection()))
          .isEmpty();
    }
  }

  @Test
  void a_founder_proposes_nothing_beside_a_peer_that_has_a_store_and_has_not_joined() {
    try (Rig cluster = Rig.of(1, directory).startUnready()) {
      OtherStores.mark(cluster.startUnready("stranger", "pekko.cluster.seed-nodes = []"));
      Founder founder = founder(cluster.system("node-1"));

      untilAsserted(() -> assertObjects(founder, "has a store already"));
    }
  }

  @Test
  void founders_that_have_not_joined_need_each_contact_point_to_have_no_store() {
    try (Rig cluster = Rig.of(3, directory).build()) {
      String settings =
          joiningByCode(cluster) + "troupe.sharding.founding-nodes = [node-1, node-2]";
      Founder founder = afterItsWait(founder(cluster.startUnready("node-1", settings)));
      assertObjects(founder, "start Troupe on [node-2, ");
      cluster.startUnready("node-2", settings);
      untilAsserted(() -> assertObjects(founder, "start Troupe on [" + cluster.address("node-3")));

      cluster.startUnready("node-3", settings);
      until("all have answered", () -> get(founder.objection()).isEmpty());
      assertObjects(founder(cluster.system("node-1")), "has not joined");

      OtherStores.mark(cluster.system("node-3"));
      assertObjects(founder, "has a store already");
    }
  }

  @Test
  void a_sole_founder_that_has_not_joined_needs_contact_points_and_a_time() {
    try (Rig cluster = Rig.of(1, directory).build()) {
      String time = "troupe.sharding.may-found-until = \"3000-01-01T00:00:00Z\"\n";
      cluster.startUnready("node-1", joiningByCode(cluster));
      assertObjects(afterItsWait(founder(cluster.system())), "set troupe.sharding.may-found-until");
      cluster.kill("node-1");

      cluster.startUnready("node-1", time + "pekko.cluster.seed-nodes = []");
      assertObjects(afterItsWait(founder(cluster.system())), "troupe.gateway.contact-points");
      cluster.kill("node-1");

      cluster.startUnready("node-1", time + joiningByCode(cluster));
      assertThat(get(afterItsWait(founder(cluster.system())).objection())).isEmpty();
    }
  }

  private static String joiningByCode(Rig cluster) {
    return NodeSettings.joiningByCode(cluster.nodes().stream().map(cluster::address).toList());
  }

  private static Founder afterItsWait(Founder founder) {
    for (int i = 0; i < Founder.ATTEMPTS_BEFORE_JOIN; i++) {
      assertObjects(founder, "has not joined");
    }
    return founder;
  }

  private static Founder founder(ActorSystem<?> system) {
    RingSettings settings =
        RingSettings.read(system.settings().config(), LocalNode.join(system), true);
    return new Founder(system, new NodeId("node-1"), settings);
  }

  private static void assertObjects(Founder founder, String reason) {
    Optional<String> objection = get(founder.objection());
    assertThat(objection).get().asString().contains(reason);
    assertThat(founder.propose(objection, RingState.getDefaultInstance())).isEmpty();
  }
}

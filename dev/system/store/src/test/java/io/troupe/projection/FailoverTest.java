package io.troupe.projection;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.rig.Rig;
import io.troupe.sharding.spi.ProjectionStatus.State;
import io.troupe.testkit.multijvm.ProxiedNetwork;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class FailoverTest {
  private final Map<ActorSystem<?>, Seen> seen = new ConcurrentHashMap<>();

  @BeforeAll
  static void requireAddresses() {
    ProxiedNetwork.whyUnavailable(3).ifPresent(Assumptions::abort);
  }

  /** Nothing downs the node, so a worker that waited for its predecessor would wait for ever. */
  @Test
  void workers_go_on_without_a_node_that_is_cut_off_and_count_each_event_once(
      @TempDir Path directory) {
    try (Rig cluster =
        Rig.of(3, directory)
            .settings(ConfigFactory.parseResources("projection.conf"))
            .settings("pekko.cluster.downing-provider-class = \"\"")
            .onStart(Cart::init)
            .onStart(Item::init)
            .onStart(Popularity::init)
            .onStart(this::initByTag)
            .withProxies()
            .start()) {
      Cart.add(cluster.system("node-1"), "tea", 1, 20);
      String old =
          Seen.await(cluster.system("node-1"), "tea", it -> it.state() == State.RUNNING)
              .get(0)
              .node()
              .orElseThrow();
      ActorSystem<?> other = cluster.system(old.equals("node-1") ? "node-2" : "node-1");

      long startNanos = System.nanoTime();
      cluster.cutOff(old);
      Cart.add(other, "tea", 21, 21);
      Waiting.until("event 21", () -> seen.values().stream().anyMatch(it -> it.all.contains(21L)));
      System.out.printf(
          "a new event was handled %d ms after the cut%n",
          TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
      Cart.add(other, "tea", 22, 30);
      Seen.awaitCaughtUp(other, "popularity");
      cluster.heal();
      Cart.add(other, "tea", 31, 40);

      Seen.awaitCaughtUp(other, "popularity");
      Seen.awaitCaughtUp(other, "tea");
      assertThat(Item.total(other, "tea")).isEqualTo(40 * 41 / 2);
    }
  }

  private void initByTag(ActorSystem<?> system) {
    Seen here = seen.computeIfAbsent(system, any -> new Seen());
    ProjectionWorkers.get(system).init("tea", 1, number -> here.byTag(system, "tea"));
  }
}

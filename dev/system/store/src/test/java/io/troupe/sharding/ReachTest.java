package io.troupe.sharding;

import static io.troupe.rig.NodeSettings.GUEST;
import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static io.troupe.testkit.multijvm.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.NodeSettings;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.Account.Command;
import io.troupe.rig.samples.Account.GetBalance;
import io.troupe.rig.samples.Accounts;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.SuppressedDeadLetter;
import org.apache.pekko.actor.testkit.typed.javadsl.FishingOutcomes;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.eventstream.EventStream.Subscribe;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every node reaches all entities, whatever it holds and whenever it started. */
@Tag("full")
class ReachTest {
  private static final Duration BETWEEN_ASKS = Duration.ofMillis(20);

  @TempDir Path directory;

  /** Artery abbreviates names of actors after a while, also of those that were not there yet. */
  @Test
  void nodes_that_were_greeted_before_they_started_stay_within_reach() {
    String soon = "pekko.remote.artery.advanced.compression.actor-refs.advertisement-interval = 1s";
    try (Rig cluster = Rig.of(3, directory).settings(NodeSettings.UNNAMED + soon).startUnready()) {
      List<TestProbe<SuppressedDeadLetter>> greetings = new ArrayList<>();
      for (String node : List.of("node-2", "node-3")) {
        TestProbe<SuppressedDeadLetter> probe =
            TestProbe.create(SuppressedDeadLetter.class, cluster.system(node));
        cluster
            .system(node)
            .eventStream()
            .tell(new Subscribe<>(SuppressedDeadLetter.class, probe.ref()));
        greetings.add(probe);
      }
      Accounts.init(cluster.system("node-1"));
      greetings.forEach(probe ->
          probe.fishForMessage(
              PATIENCE,
              letter ->
                  letter.message().toString().contains("Hello")
                      ? FishingOutcomes.complete()
                      : FishingOutcomes.continueAndIgnore()));
      for (String node : List.of("node-2", "node-3")) {
        Accounts.init(cluster.system(node));
      }

      long untilNanos = System.nanoTime() + Duration.ofSeconds(3).toNanos();
      for (int i = 0; System.nanoTime() - untilNanos < 0; i++) {
        Accounts.balance(cluster.systems().get(i % 3), "account-" + i % 20);
        Waiting.pause(BETWEEN_ASKS.toNanos());
      }
    }
  }

  @Test
  void a_node_that_holds_nothing_reaches_all_entities_also_when_their_node_has_died() {
    try (Rig cluster = Rig.of(3, directory).onStart(Accounts::init).start()) {
      ActorSystem<?> guest = cluster.start("guest", GUEST);
      for (int i = 0; i < 20; i++) {
        assertThat(Accounts.deposit(guest, "account-" + i, 5)).isEqualTo(5);
      }

      cluster.stop("node-2");
      for (int i = 0; i < 20; i++) {
        assertThat(askAgain(Accounts.ref(guest, "account-" + i))).isEqualTo(5);
      }
    }
  }

  /** A guest may not know yet that the node has ended; what it sends there is lost. */
  private static long askAgain(EntityRef<Command> account) {
    return get(
        account
            .<Long>ask(GetBalance::new, Duration.ofSeconds(3))
            .exceptionallyCompose(lost -> account.<Long>ask(GetBalance::new, PATIENCE)));
  }
}

package bank;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.ReplicatedSharding;
import java.time.Duration;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.testkit.javadsl.TestEntityRef;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;
import org.apache.pekko.pattern.StatusReply;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Pekko's test kits work as they do without Troupe. */
class TestKitsTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** The application's settings, for a cluster of one node that the test forms itself. */
  private static final Config ONE_NODE =
      ConfigFactory.parseString(
              """
              pekko.remote.artery.canonical.port = 0
              pekko.cluster.seed-nodes = []
              """)
          .withFallback(ConfigFactory.load());

  private ActorTestKit kit;

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  @Test
  void a_test_entity_ref_stands_in_for_an_account() {
    kit = ActorTestKit.create();
    TestProbe<BankAccount.Command> account = kit.createTestProbe();
    EntityRef<BankAccount.Command> anna = TestEntityRef.of(BankAccount.TYPE, "anna", account.ref());

    anna.<Long>askWithStatus(BankAccount.GetBalance::new, TIMEOUT);

    account.expectMessageClass(BankAccount.GetBalance.class, TIMEOUT);
  }

  @Test
  void an_account_passes_the_serialization_checks() {
    kit =
        ActorTestKit.create(
            ConfigFactory.parseString(
                    """
                    pekko.actor.provider = local
                    pekko.actor { serialize-messages = on, serialize-creators = on }
                    """)
                .withFallback(ConfigFactory.load()));

    assertEquals(100, deposit(100));
  }

  @Test
  void a_node_that_joins_itself_runs_accounts_with_manual_time() {
    kit =
        ActorTestKit.create(
            ConfigFactory.parseString("pekko.actor.serialize-messages = on")
                .withFallback(ManualTime.config())
                .withFallback(ONE_NODE));
    Cluster cluster = Cluster.get(kit.system());
    cluster.manager().tell(Join.create(cluster.selfMember().address()));

    assertEquals(100, deposit(100));

    // Pekko Cluster does not end unless time passes.
    kit.system().terminate();
    while (!kit.system().getWhenTerminated().toCompletableFuture().isDone()) {
      ManualTime.get(kit.system()).timePasses(Duration.ofSeconds(2));
    }
  }

  private long deposit(long cents) {
    ClusterSharding sharding = ReplicatedSharding.get(kit.system());
    sharding.init(Entity.of(BankAccount.TYPE, BankAccount::create));
    TestProbe<StatusReply<Long>> probe = kit.createTestProbe();
    EntityRef<BankAccount.Command> anna = sharding.entityRefFor(BankAccount.TYPE, "anna");
    anna.tell(new BankAccount.Change(cents, probe.ref()));
    return probe.receiveMessage(TIMEOUT).getValue();
  }
}

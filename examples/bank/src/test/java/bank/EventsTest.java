package bank;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.typesafe.config.ConfigFactory;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.testkit.javadsl.EventSourcedBehaviorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Pekko's test kit brings its own journal, so Troupe takes no part. */
class EventsTest {
  private static final ActorTestKit KIT =
      ActorTestKit.create(
          ConfigFactory.parseString("pekko.actor.provider = local")
              .withFallback(EventSourcedBehaviorTestKit.config())
              .withFallback(ConfigFactory.load()));

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  @Test
  void a_change_is_one_event_and_survives_a_restart() {
    EventSourcedBehaviorTestKit<BankAccount.Command, BankAccount.Changed, Long> account =
        EventSourcedBehaviorTestKit.create(KIT.system(), BankAccount.create("anna"));

    var result = account.<StatusReply<Long>>runCommand(to -> new BankAccount.Change(100, to));

    assertEquals(new BankAccount.Changed(100), result.event());
    assertEquals(100, account.restart().state());
  }
}

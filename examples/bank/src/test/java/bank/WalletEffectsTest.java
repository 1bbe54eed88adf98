package bank;

import static org.junit.jupiter.api.Assertions.assertEquals;

import bank.Wallet.Accept;
import bank.Wallet.Command;
import bank.Wallet.Event;
import bank.Wallet.Expire;
import bank.Wallet.Offer;
import bank.Wallet.PayIn;
import bank.Wallet.Refund;
import bank.Wallet.State;
import bank.Wallet.Transfer;
import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.testkit.DurableEffectsTestKit;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.testkit.javadsl.EventSourcedBehaviorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Tests the sends and timers of a wallet without a store, and without waiting. */
class WalletEffectsTest {
  private static final ActorTestKit KIT =
      ActorTestKit.create(
          ConfigFactory.parseString("pekko.actor.provider = local")
              .withFallback(EventSourcedBehaviorTestKit.config())
              .withFallback(ConfigFactory.load()));

  private final EventSourcedBehaviorTestKit<Command, Event, State> ben =
      EventSourcedBehaviorTestKit.create(KIT.system(), Wallet.create("ben"));
  private final DurableEffectsTestKit<Command, Event, State> effects =
      DurableEffectsTestKit.create(KIT.system(), Wallet.EFFECTS, "ben");

  private void run(Command command) {
    effects.persistAll(ben.getState(), ben.runCommand(command).events(), State::after);
  }

  @Test
  void an_offer_that_is_not_accepted_within_a_day_goes_back() {
    run(new Offer("anna/1", "anna", 30));

    assertEquals(List.of(), effects.timePasses(Duration.ofHours(23), this::run));
    assertEquals(List.of(new Expire("anna/1")), effects.timePasses(Duration.ofHours(1), this::run));
    assertEquals(List.of(new Refund(30)), effects.takeSends(Wallet.TYPE, "anna"));
  }

  @Test
  void an_offer_that_is_accepted_does_not_expire() {
    run(new Offer("anna/1", "anna", 30));

    var accepted = ben.<StatusReply<Long>>runCommand(replyTo -> new Accept("anna/1", replyTo));
    effects.persist(accepted.state(), accepted.event());

    assertEquals(30, accepted.reply().getValue());
    assertEquals(List.of(), effects.timers());
    assertEquals(List.of(), effects.sends());
  }

  @Test
  void a_transfer_sends_an_offer() {
    ben.<Long>runCommand(replyTo -> new PayIn(100, replyTo));

    var sent = ben.<StatusReply<String>>runCommand(replyTo -> new Transfer("anna", 30, replyTo));
    effects.persist(sent.state(), sent.event());

    assertEquals(List.of(new Offer("ben/1", "ben", 30)), effects.takeSends(Wallet.TYPE, "anna"));
  }

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }
}

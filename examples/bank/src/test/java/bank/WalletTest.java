package bank;

import static io.troupe.sharding.CommandComparison.byFingerprint;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import bank.Wallet.Accept;
import bank.Wallet.GetState;
import bank.Wallet.PayIn;
import bank.Wallet.State;
import bank.Wallet.Transfer;
import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.KeyReusedException;
import io.troupe.sharding.ReplicatedSharding;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Wallets on the real store, without a cluster. */
class WalletTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final ActorTestKit kit =
      ActorTestKit.create(
          ConfigFactory.parseString("pekko.actor.provider = local")
              .withFallback(ConfigFactory.load()));
  private final ReplicatedSharding sharding = start(kit.system());

  private static ReplicatedSharding start(ActorSystem<?> system) {
    ReplicatedSharding sharding = ReplicatedSharding.get(system);
    sharding.init(Entity.of(Wallet.TYPE, it -> Wallet.create(it.getEntityId())), Wallet.EFFECTS);
    return sharding;
  }

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  @Test
  void a_transfer_counts_once_however_often_its_request_comes() {
    assertEquals(100, join(payIn("anna", 100)));

    String offer = join(transfer("request-7", "anna", "ben", 30));
    assertEquals(offer, join(transfer("request-7", "anna", "ben", 30)));
    CompletionException another =
        assertThrows(
            CompletionException.class, () -> join(transfer("request-7", "anna", "ben", 31)));
    assertInstanceOf(KeyReusedException.class, another.getCause());

    kit.createTestProbe()
        .awaitAssert(
            TIMEOUT,
            () -> {
              assertEquals(Set.of(offer), state("ben").offers().keySet());
              return offer;
            });
    assertEquals(30, join(accept("ben", offer)));
    assertEquals(70, state("anna").balance());
  }

  private CompletionStage<Long> payIn(String id, long cents) {
    return sharding
        .entityRefOnce(Wallet.TYPE, id)
        .ask(replyTo -> new PayIn(cents, replyTo), TIMEOUT);
  }

  private CompletionStage<String> transfer(String key, String from, String to, long cents) {
    return sharding
        .entityRefOnce(Wallet.TYPE, from, key, byFingerprint(cents + " to " + to))
        .askWithStatus(replyTo -> new Transfer(to, cents, replyTo), TIMEOUT);
  }

  private CompletionStage<Long> accept(String id, String offer) {
    return sharding
        .entityRefOnce(Wallet.TYPE, id)
        .askWithStatus(replyTo -> new Accept(offer, replyTo), TIMEOUT);
  }

  private State state(String id) {
    return join(sharding.entityRefFor(Wallet.TYPE, id).ask(GetState::new, TIMEOUT));
  }

  private static <T> T join(CompletionStage<T> answer) {
    return answer.toCompletableFuture().join();
  }
}

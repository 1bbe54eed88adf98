package io.troupe.simulator.actors;

import static io.troupe.simulator.actors.Payers.ASK;
import static io.troupe.simulator.actors.Payers.CHARGE;
import static io.troupe.simulator.actors.Payers.MAIL;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.CallPolicy;
import io.troupe.simulator.Loss;
import io.troupe.simulator.actors.Payers.Attempt;
import io.troupe.simulator.actors.Payers.Order;
import java.net.URI;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The keys of the calls that timers, sends and other calls cause, in virtual time. */
@Tag("ci")
class CallKeysTest {
  private static final CallPolicy POLICY =
      CallPolicy.backoff(ofSeconds(1), ofMinutes(10)).timeout(ofSeconds(2));

  /** A timer charges twice and sends. The send sets a timer, which asks an entity that charges. */
  private static void beginChain(Payers payers) {
    Order ask = out -> out.call(ASK, "bank");
    Order wait = out -> out.schedule("later", ofSeconds(1), ask);
    Order renew =
        out -> {
          out.call(CHARGE, "card");
          out.call(CHARGE, "card");
          out.send(Payers.TYPE, "ben", wait);
        };
    payers.order("anna", out -> out.schedule("renew", ofSeconds(8), renew));
    payers.world.pass(ofSeconds(1));
  }

  /** Each outcome of a charge causes a mail. */
  private static void start(Payers payers) {
    payers.serveAsks(POLICY);
    payers.serve(0, POLICY);
    payers.init(
        0,
        Payers.effects()
            .onResult(
                CHARGE,
                (request, result) -> (Order) out -> out.call(MAIL, "receipt"),
                Payers.Outcome::new));
  }

  private static List<String> keysOfChain(Payers payers) {
    payers.world.pass(ofSeconds(15));
    List<String> keys = payers.attempts.stream().map(Attempt::key).sorted().toList();
    payers.attempts.clear();
    assertThat(keys).hasSize(6).doesNotHaveDuplicates();
    return keys;
  }

  private static void restore(Payers payers, URI backup, int shards) {
    var node = payers.world.all().get(0);
    node.crash(Loss.EVERYTHING);
    payers.world.forgetTerms();
    node.wipe();
    node.configure(
        ConfigFactory.parseString(
            "troupe.compatibility.max-level = 6, troupe.sharding { await-restore = on, shards = "
                + shards
                + " }"));
    node.restart();
    start(payers);
    SteppedRestore.run(payers.world, NodeProcess.of(node), backup, Integer.MAX_VALUE);
  }

  private static URI backUpChain(Payers payers) {
    start(payers);
    beginChain(payers);
    return backUp(payers, "backups");
  }

  @Test
  void a_chain_has_the_same_keys_after_a_restore_and_other_keys_after_an_erasure() {
    Payers.run(
        1,
        "",
        payers -> {
          URI backup = backUpChain(payers);
          List<String> keys = keysOfChain(payers);

          restore(payers, backup, 3);
          assertThat(keysOfChain(payers)).isEqualTo(keys);

          payers.world.get(payers.admin().erase("Payer", "anna", any -> {}));
          beginChain(payers);
          assertThat(keysOfChain(payers)).doesNotContainAnyElementsOf(keys);
        });
  }

  @Test
  void a_timer_of_an_earlier_level_causes_the_same_keys_in_each_restore() {
    Payers.run(
        1,
        "troupe.compatibility.max-level = 5",
        payers -> {
          URI backup = backUpChain(payers);
          restore(payers, backup, 2);
          List<String> keys = keysOfChain(payers);

          restore(payers, backup, 3);
          assertThat(keysOfChain(payers)).isEqualTo(keys);
        });
  }

  @Test
  void a_chain_through_a_random_id_has_the_same_keys_after_a_restore() {
    Order charge = out -> out.call(CHARGE, "card");
    Order renew =
        out -> {
          String payment = UUID.randomUUID().toString();
          out.send(Payers.TYPE, payment, charge);
          out.send(Payers.TYPE, "fee-" + payment, charge);
          out.schedule(payment, ofSeconds(1), charge);
        };
    Payers.run(
        1,
        "",
        payers -> {
          start(payers);
          payers.order("anna", out -> out.schedule("renew", ofSeconds(8), renew));
          payers.world.pass(ofSeconds(1));
          URI backup = backUp(payers, "backups");
          List<String> keys = keysOfChain(payers);

          restore(payers, backup, 3);

          assertThat(keysOfChain(payers)).isEqualTo(keys);
        });
  }

  private static Order monthly(int months) {
    return out -> {
      out.call("fee", CHARGE, "card");
      if (months > 1) {
        out.schedule("renew", ofSeconds(1), monthly(months - 1));
      }
    };
  }

  private static URI backUp(Payers payers, String folder) {
    URI target = payers.world.path(folder).toUri();
    assertThat(payers.world.get(payers.admin().backup(target, true, any -> {})))
        .isInstanceOf(AdminResult.Done.class);
    return target;
  }

  @Test
  void a_periodic_timer_has_a_key_for_each_round_also_in_a_restore_of_a_restore() {
    Payers.run(
        1,
        "",
        payers -> {
          start(payers);
          payers.order("anna", out -> out.schedule("renew", ofSeconds(8), monthly(3)));
          payers.world.pass(ofSeconds(1));
          URI first = backUp(payers, "first");
          restore(payers, first, 3);
          payers.world.pass(ofSeconds(2));
          URI second = backUp(payers, "second");
          List<String> keys = keysOfChain(payers);

          restore(payers, second, 2);
          assertThat(keysOfChain(payers)).isEqualTo(keys);
        });
  }

  @Test
  void calls_of_an_earlier_level_keep_their_keys_and_cause_different_ones() {
    Payers.run(
        1,
        "troupe.compatibility.max-level = 5",
        payers -> {
          start(payers);
          payers.provider = request -> new CompletableFuture<>();
          payers.callOften("anna", CHARGE, "card", 3);
          payers.world.pass(ofSeconds(1));
          URI backup = backUp(payers, "backups");
          List<String> begun = payers.attempts.stream().map(Attempt::key).toList();
          payers.attempts.clear();
          payers.provider = CompletableFuture::completedFuture;

          restore(payers, backup, 3);
          assertThat(keysOfChain(payers)).containsAll(begun);
        });
  }
}

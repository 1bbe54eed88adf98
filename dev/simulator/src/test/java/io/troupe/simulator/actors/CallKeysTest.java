package io.troupe.simulator.actors;

import static io.troupe.simulator.actors.Payers.ASK;
import static io.troupe.simulator.actors.Payers.CHARGE;
import static io.troupe.simulator.actors.Payers.MAIL;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.spi.Feature;
import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.DurableCall;
import io.troupe.sharding.internal.node.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.proto.rows.Call;
import io.troupe.sharding.internal.proto.rows.Rows;
import io.troupe.sharding.internal.proto.rows.TimerChange;
import io.troupe.sharding.internal.proto.rows.WriteRows;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.shard.machine.rows.Seeds;
import io.troupe.simulator.Loss;
import io.troupe.simulator.actors.Payers.Attempt;
import io.troupe.simulator.actors.Payers.Order;
import java.io.Serializable;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import troupe.shaded.protobuf.ByteString;

/** The keys of the calls that timers, sends and other calls cause, in virtual time. */
@Tag("ci")
class CallKeysTest extends CallSteps {
  private static final CallPolicy POLICY =
      CallPolicy.backoff(ofSeconds(1), ofMinutes(10)).timeout(ofSeconds(2));

  private static final ByteString OF_LEVEL_7 = ByteString.copyFromUtf8("0123456789abcdef\1");

  private static final DurableCall<String, String> BILL =
      DurableCall.of("bill", String.class, String.class);
  private static final DurableCall<String, Object> ASK_ALL =
      DurableCall.of("ask-all", String.class, Object.class);

  @SuppressWarnings("serial") // the set can be serialized
  private record Basket(Set<String> articles, String customer) implements Serializable {}

  private static final DurableCall<Basket, String> BUY =
      DurableCall.of("buy", Basket.class, String.class);

  /** A timer charges twice and sends. The send sets a timer, which asks an entity that charges. */
  private static Order chain() {
    Order ask = out -> out.call(ASK, "bank");
    Order wait = out -> out.schedule("later", ofSeconds(1), ask);
    return out -> {
      out.call(CHARGE, "card");
      out.call("tip", CHARGE, "card");
      out.send(Payers.TYPE, "ben", wait);
    };
  }

  private void beginChain() {
    payers.order("anna", out -> out.schedule("renew", ofSeconds(8), chain()));
    world.pass(ofSeconds(1));
  }

  private long nowMillis() {
    return world.timeOfDayMillis(world.nodes().getFirst());
  }

  /** Returns a timer that is due in eight seconds, and has no seed, as before level 6. */
  private TimerChange.Builder oldTimer(String name, Object command) {
    return TimerChange.newBuilder()
        .setName(name)
        .setDue(nowMillis() + 8_000)
        .setCommand(new PayloadCodec(world.system(0).classicSystem()).serialize(command));
  }

  /** Stores a row as it is. Call it before any entity has run. */
  private void store(TimerChange.Builder row) {
    WriteRows.Builder write =
        WriteRows.newBuilder()
            .setPersistenceId("Payer|anna")
            .setRows(Rows.newBuilder().setTime(nowMillis()).addTimers(row));
    Command command = Command.newBuilder().setWriteRows(write).build();
    assertThat(world.get(world.shards(0).of("Payer|anna").write(command)).hasDone()).isTrue();
  }

  /** Each outcome of a charge causes a mail. */
  private void start() {
    payers.serveAsks(POLICY);
    payers.serve(0, POLICY);
    world.sharding(0).serve(BUY, this::buy, POLICY);
    world.sharding(0).serve(BILL, (id, key) -> CompletableFuture.completedFuture(id), POLICY);
    world
        .sharding(0)
        .serveAsk(
            ASK_ALL,
            Payers.TYPE,
            id -> id,
            (String id, ActorRef<Object> replyTo) -> new Payers.Asked(mailsToAll("ask"), replyTo),
            POLICY.giveUpAfter(Duration.ofHours(1)));
    payers.init(
        0,
        Payers.effects()
            .onResult(BILL, (id, result) -> mailsToAll("outcome " + id), Payers.Outcome::new)
            .onResult(
                CHARGE,
                (request, result) -> (Order) out -> out.call(MAIL, "receipt"),
                Payers.Outcome::new));
  }

  private CompletableFuture<String> buy(Basket basket, String key) {
    payers.attempts.add(new Attempt(0, "basket " + basket.customer(), key, 0));
    return CompletableFuture.completedFuture("bought");
  }

  private List<String> keysOfChain() {
    world.pass(ofSeconds(15));
    List<String> keys = payers.attempts.stream().map(Attempt::key).sorted().toList();
    payers.attempts.clear();
    assertThat(keys).hasSize(6).doesNotHaveDuplicates();
    return keys;
  }

  private void restore(URI backup, int shards) {
    var node = world.all().get(0);
    node.crash(Loss.EVERYTHING);
    world.forgetTerms();
    node.wipe();
    node.configure(
        ConfigFactory.parseString(
                "troupe.sharding { bootstrap = command, shards = " + shards + " }")
            .withFallback(ConfigFactory.parseString("troupe.compatibility.max-level = newest")));
    node.restart();
    start();
    SteppedRestore.run(world, NodeProcess.of(node), backup, Integer.MAX_VALUE);
  }

  @Test
  void a_chain_has_the_same_keys_after_a_restore_and_other_keys_after_an_erasure() {
    start();
    beginChain();
    URI backup = backUp("backups");
    List<String> keys = keysOfChain();

    restore(backup, 3);
    assertThat(keysOfChain()).isEqualTo(keys);

    world.get(payers.admin().erase("Payer", "anna", any -> {}));
    beginChain();
    assertThat(keysOfChain()).doesNotContainAnyElementsOf(keys);
  }

  @Test
  void a_stored_timer_without_a_seed_causes_the_same_keys_in_each_restore() {
    start();
    store(oldTimer("renew", chain()));
    URI backup = backUp("backups");
    restore(backup, 2);
    List<String> keys = keysOfChain();

    restore(backup, 3);
    assertThat(keysOfChain()).isEqualTo(keys);
  }

  @Test
  void a_stored_chain_of_level_7_through_a_random_id_has_the_same_keys_after_a_restore() {
    Order charge = out -> out.call(CHARGE, "card");
    Order renew =
        out -> {
          String payment = UUID.randomUUID().toString();
          out.send(Payers.TYPE, payment, charge);
          out.send(Payers.TYPE, "fee-" + payment, charge);
          out.schedule(payment, ofSeconds(1), charge);
        };

    start();
    store(oldTimer("renew", renew).setSeed(OF_LEVEL_7));
    URI backup = backUp("backups");
    List<String> keys = keysOfChain();

    restore(backup, 3);

    assertThat(keysOfChain()).isEqualTo(keys);
  }

  /** The customers, in the order that a {@code Set.of} has in this run. */
  private static List<String> customers = List.of();

  /** Each step of the chain charges all customers: a timer, a send, an outcome and an ask. */
  private URI backUpChargesOfAll() {
    start();
    payers.order("anna", out -> out.schedule("renew", ofSeconds(8), CallKeysTest.renewal()));
    world.pass(ofSeconds(1));
    return backUp("backups");
  }

  private static Order renewal() {
    return out -> {
      for (String customer : customers) {
        out.call(MAIL, "mail " + customer);
        out.send(Payers.TYPE, customer, mailsToAll("send"));
        out.schedule(customer, ofSeconds(1), mailsToAll("timer " + customer));
        out.call(BILL, customer);
        List<String> items =
            customer.equals(customers.get(0)) ? List.of("a", "b") : List.of("b", "a");
        out.call(BUY, new Basket(new LinkedHashSet<>(items), customer));
        out.call(ASK_ALL, customer);
        String payment = UUID.randomUUID().toString();
        out.send(Payers.TYPE, payment, payment(payment, customer));
      }
    };
  }

  private static Order payment(String id, String customer) {
    return out -> out.call(id, MAIL, "payment " + customer);
  }

  private static Order mailsToAll(String step) {
    return out -> customers.forEach(it -> out.call(MAIL, step + " " + out.entityId() + " " + it));
  }

  private Map<String, String> keysByRequest(int count) {
    world.pass(ofSeconds(15));
    Map<String, String> keys =
        payers.attempts.stream().collect(Collectors.toMap(Attempt::request, Attempt::key));
    payers.attempts.clear();
    assertThat(keys.values()).hasSize(count).doesNotHaveDuplicates();
    return keys;
  }

  @Test
  @Given(settings = "troupe.compatibility.max-level = 7")
  void a_chain_that_begins_at_level_7_sorts_its_effects_also_in_a_restore_at_level_8() {
    customers = List.of("ben", "cleo");
    URI backup = backUpChargesOfAll();
    Map<String, String> keys = keysByRequest(22);

    customers = List.of("cleo", "ben");
    restore(backup, 3);
    assertThat(world.shards(0).of("Payer|anna").supports(Feature.KEYS_BY_NAME)).isTrue();

    assertThat(keysByRequest(22)).isEqualTo(keys);
  }

  /** Charges each customer in three ways: by a call, through a send, and through a timer. */
  private static Order chargeOfMembers() {
    return out -> {
      for (String customer : customers) {
        out.call("fee " + customer, MAIL, "fee " + customer);
        out.send(Payers.TYPE, customer, mail("sent " + customer));
        out.schedule(customer, ofSeconds(1), mail("later " + customer));
      }
    };
  }

  private static Order mail(String request) {
    return out -> out.call(MAIL, request);
  }

  @Test
  void a_member_who_has_left_since_the_backup_changes_no_key_of_the_others() {
    customers = List.of("ben", "cleo", "dora");
    start();
    payers.order("anna", out -> out.schedule("renew", ofSeconds(8), chargeOfMembers()));
    world.pass(ofSeconds(1));
    URI backup = backUp("backups");
    customers = List.of("cleo", "dora");
    Map<String, String> before = keysByRequest(6);

    customers = List.of("ben", "cleo", "dora");
    restore(backup, 3);

    assertThat(keysByRequest(9)).containsAllEntriesOf(before);
  }

  @Test
  void a_timer_with_two_unnamed_calls_of_one_kind_makes_none_and_is_stuck() {
    customers = List.of("ben", "cleo");
    start();
    payers.order("anna", out -> out.schedule("renew", ofSeconds(1), mailsToAll("timer")));
    world.pass(ofSeconds(5));

    assertThat(payers.attempts).isEmpty();
    assertThat(payers.stuck()).singleElement().asString().contains("calls mail without a name");

    customers = List.of("ben");
    keysByRequest(1);
  }

  @Test
  void a_command_from_outside_may_make_several_unnamed_calls_of_one_kind() {
    customers = List.of("ben", "cleo");
    start();

    payers.order("anna", mailsToAll("outside"));

    keysByRequest(2);
  }

  @Test
  void a_stored_chain_with_a_seed_of_level_6_counts_its_effects_as_listed_also_after_a_restore() {
    ByteString seed = ByteString.copyFromUtf8("0123456789abcdef");
    customers = List.of("cleo", "ben");
    start();
    store(oldTimer("renew", renewal()).setSeed(seed));
    URI backup = backUp("backups");
    Map<String, String> keys = keysByRequest(22);

    restore(backup, 3);

    assertThat(keysByRequest(22)).isEqualTo(keys);
    ByteString ofFirstTimer = Seeds.derive(seed, "timer", 1);
    assertThat(keys)
        .containsEntry("mail cleo", keyOfMail(seed, 1))
        .containsEntry("mail ben", keyOfMail(seed, 2))
        .containsEntry("timer cleo anna cleo", keyOfMail(ofFirstTimer, 1))
        .containsEntry("timer cleo anna ben", keyOfMail(ofFirstTimer, 2));
  }

  private static String keyOfMail(ByteString cause, int place) {
    return Seeds.asKey(Seeds.derive(cause, "call mail", place));
  }

  private static Order monthly(int months) {
    return out -> {
      out.call("fee", CHARGE, "card");
      if (months > 1) {
        out.schedule("renew", ofSeconds(1), monthly(months - 1));
      }
    };
  }

  private URI backUp(String folder) {
    URI target = world.path(folder).toUri();
    requireDone(payers.admin().backup(target, true, any -> {}));
    return target;
  }

  @Test
  void a_periodic_timer_has_a_key_for_each_round_also_in_a_restore_of_a_restore() {
    start();
    payers.order("anna", out -> out.schedule("renew", ofSeconds(8), monthly(3)));
    world.pass(ofSeconds(1));
    URI first = backUp("first");
    restore(first, 3);
    world.pass(ofSeconds(2));
    URI second = backUp("second");
    List<String> keys = keysOfChain();

    restore(second, 2);
    assertThat(keysOfChain()).isEqualTo(keys);
  }

  @Test
  void stored_calls_without_seeds_keep_their_keys_and_cause_different_ones() {
    start();
    payers.provider = _ -> new CompletableFuture<>();
    List<String> begun = List.of("first", "second", "third");
    for (String key : begun) {
      store(
          oldTimer(key, "card")
              .setDue(nowMillis())
              .setCall(
                  Call.newBuilder().setKind(CHARGE.name()).setKey(key).setAwaitsOutcome(true)));
    }
    world.pass(ofSeconds(1));
    URI backup = backUp("backups");
    payers.attempts.clear();
    payers.provider = CompletableFuture::completedFuture;

    restore(backup, 3);
    assertThat(keysOfChain()).containsAll(begun);
  }
}

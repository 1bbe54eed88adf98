package io.troupe.sharding.once;

import static io.troupe.rig.Jobs.done;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.troupe.rig.NodeSettings;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.EventScript;
import io.troupe.sharding.AskFailure;
import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.DurableCall;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.spi.DeliveryFilter;
import io.troupe.sharding.spi.StoredDelivery;
import io.troupe.sharding.spi.StuckDeliveries;
import io.troupe.sharding.testkit.DurableEffectsTestKit;
import java.io.IOException;
import java.io.Serializable;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import scala.concurrent.Future;

/** Subscriptions read the prices of their plans, and charge cards. The manual shows this code. */
@SuppressWarnings("serial") // references can be serialized
@Tag("ci")
class CallsTest {
  record Charge(String card, long cents) implements Serializable {}

  record Receipt(String id) {}

  static final DurableCall<Charge, Receipt> CHARGE =
      DurableCall.of("charge", Charge.class, Receipt.class);

  static final DurableCall<String, Long> PRICE = DurableCall.of("price", String.class, Long.class);

  /** The commands of a subscription, which stores each as its event. */
  sealed interface Step extends Serializable {}

  record Subscribed(String plan) implements Step {}

  record Priced(long cents) implements Step {}

  record Charged(String receipt) implements Step {}

  record Failed(AskFailure.Effect effect, String why) implements Step {}

  record GetPrice(ActorRef<Long> replyTo) implements Serializable {}

  static final EntityTypeKey<Step> TYPE = EntityTypeKey.create(Step.class, "Subscription");
  static final EntityTypeKey<GetPrice> PLAN = EntityTypeKey.create(GetPrice.class, "Plan");
  static final EntityTypeKey<String> LETTER = EntityTypeKey.create(String.class, "Letter");

  static final DurableEffects<Step, Step, String> EFFECTS =
      DurableEffects.ofEvents(TYPE, Step.class, String.class)
          .on(Subscribed.class, (card, e, out) -> out.call(PRICE, e.plan()))
          .on(Priced.class, (card, e, out) -> out.call(CHARGE, new Charge(card, e.cents())))
          .onResult(
              CHARGE,
              (charge, receipt) -> new Charged(receipt.id()),
              (charge, failure) -> new Failed(failure.effect(), failure.message()))
          .onResult(
              PRICE,
              (plan, cents) -> new Priced(cents),
              (plan, failure) -> new Failed(failure.effect(), failure.message()));

  record Hook(String tenant, String text) implements Serializable {}

  static final DurableCall<Hook, Void> HOOK =
      DurableCall.of("hook", Hook.class, Void.class).groupedBy(Hook::tenant);

  record Reserve(ActorRef<StatusReply<String>> replyTo) implements Serializable {}

  static final EntityTypeKey<Reserve> SEAT = EntityTypeKey.create(Reserve.class, "Seat");
  static final DurableCall<String, StatusReply<String>> RESERVE =
      DurableCall.ofStatus("reserve", String.class, String.class);

  /** The last step of each subscription, and the state of each letter. */
  private static final Map<String, Object> LATEST = new ConcurrentHashMap<>();

  private static final String AWAIT_RESTORE = "troupe.sharding.bootstrap = command";
  private static final Provider PROVIDER = new Provider();
  private static Rig cluster;

  /** Honours keys, and fails for each card that is "broken". */
  private static final class Provider {
    private final Map<String, Set<String>> keysOfCards = new ConcurrentHashMap<>();
    private volatile boolean isMended;

    CompletionStage<Receipt> charge(Charge charge, String key) {
      keysOfCards.computeIfAbsent(charge.card(), any -> ConcurrentHashMap.newKeySet()).add(key);
      return charge.card().startsWith("broken") && !isMended
          ? failedFuture(new IOException("500"))
          : completedFuture(new Receipt(charge.cents() + " from " + charge.card()));
    }
  }

  private static void start(ActorSystem<?> system, Provider provider) {
    ReplicatedSharding sharding = ReplicatedSharding.get(system);
    sharding.serve(
        CHARGE,
        (charge, key) -> provider.charge(charge, key),
        CallPolicy.backoff(ofSeconds(1), ofMinutes(10)).giveUpAfter(ofHours(23)).atOnce(64));
    CallPolicy policy = CallPolicy.backoff(ofMillis(100), ofSeconds(1));
    sharding.serveRead(PRICE, PLAN, plan -> plan, (plan, replyTo) -> new GetPrice(replyTo), policy);
    sharding.init(Entity.of(TYPE, it -> new Subscription(it.getEntityId())), EFFECTS);
    sharding.init(Entity.of(PLAN, it -> new Plan(it.getEntityId())), DurableEffects.none(PLAN));
  }

  @BeforeAll
  static void start() {
    cluster = Rig.of(3).onStart(system -> start(system, PROVIDER)).start();
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static void subscribe(ActorSystem<?> node, String card) {
    ReplicatedSharding.get(node).entityRefFor(TYPE, card).tell(new Subscribed("gold"));
  }

  private static void awaitCharged(String card) {
    untilAsserted(() -> assertThat(LATEST.get(card)).isEqualTo(new Charged("900 from " + card)));
  }

  private static List<StoredDelivery> stuck(ActorSystem<?> node, String cause) {
    Optional<String> any = Optional.empty();
    DeliveryFilter filter = new DeliveryFilter(any, any, any, Optional.empty(), Optional.of(cause));
    return get(StuckDeliveries.read(node, filter, any, 100).orElseThrow()).items();
  }

  @Test
  void all_good_cards_are_charged_beside_one_that_always_fails_and_the_plan_stores_nothing(
      @TempDir Path directory) throws IOException {
    List<String> cards = IntStream.range(0, 200).mapToObj(i -> "card-" + i).toList();
    subscribe(cluster.system(), "broken");
    untilAsserted(() -> assertThat(stuck(cluster.system(), "500")).hasSize(1));

    cards.forEach(card -> subscribe(cluster.system(), card));

    cards.forEach(CallsTest::awaitCharged);
    assertThat(PROVIDER.keysOfCards.values()).hasSize(201).allMatch(keys -> keys.size() == 1);
    Path file = directory.resolve("all.jsonl");
    done(ShardingAdmin.get(cluster.system()).export(file, progress -> {}));
    assertThat(Files.readString(file)).contains("Subscription|card-0").doesNotContain("Plan|");
  }

  @Test
  void functions_that_block_cost_only_their_kind_and_a_durable_state_gets_its_outcome()
      throws InterruptedException {
    DurableCall<String, String> print = DurableCall.of("print", String.class, String.class);
    DurableCall<String, String> post = DurableCall.of("post", String.class, String.class);
    Semaphore printer = new Semaphore(0);
    AtomicInteger blocked = new AtomicInteger();
    CountDownLatch interrupted = new CountDownLatch(1);
    CallPolicy policy = CallPolicy.backoff(ofMillis(50), ofMillis(50));
    for (ActorSystem<?> node : cluster.systems()) {
      ReplicatedSharding sharding = ReplicatedSharding.get(node);
      sharding.serve(
          print,
          (text, key) -> {
            blocked.incrementAndGet();
            printer.acquireUninterruptibly();
            if (Thread.currentThread().isInterrupted()) {
              interrupted.countDown();
            }
            return completedFuture("printed");
          },
          policy.timeout(ofMillis(200)).atOnce(40));
      sharding.serveFuture(post, (text, key) -> Future.successful("posted"), policy);
      sharding.init(
          Entity.of(LETTER, it -> new Letter(it.getEntityId())),
          DurableEffects.ofState(LETTER, String.class)
              .on(
                  String.class,
                  (state, command, out) -> {
                    if (command.equals("print")) {
                      IntStream.range(0, 30).forEach(i -> out.call(print, "page " + i));
                    } else if (command.equals("post")) {
                      out.call(post, "letter");
                    }
                  })
              .onResult(post, (text, result) -> result, (text, failure) -> "failed"));
    }
    var letter = ReplicatedSharding.get(cluster.system()).entityRefFor(LETTER, "letter");

    letter.tell("print");
    untilAsserted(() -> assertThat(stuck(cluster.system(), "has not returned")).hasSize(30));
    letter.tell("post");

    untilAsserted(() -> assertThat(LATEST).containsEntry("letter", "posted"));
    assertThat(blocked).hasValueGreaterThanOrEqualTo(30);
    printer.release(10_000);
    interrupted.await();
    untilAsserted(() -> assertThat(stuck(cluster.system(), "attempt")).isEmpty());
  }

  @Test
  void a_call_keeps_its_key_in_a_restore_and_in_an_import_and_no_copy_loses_it(
      @TempDir Path directory) {
    Provider provider = new Provider();
    String card = "broken-until-moved";
    URI backups = directory.resolve("backups").toUri();
    Path file = directory.resolve("all.jsonl");
    try (Rig old = oneNode(provider, "").start()) {
      subscribe(old.system(), card);
      untilAsserted(() -> assertThat(stuck(old.system(), "500")).hasSize(1));
      done(ShardingAdmin.get(old.system()).backup(backups, true, progress -> {}));
      done(ShardingAdmin.get(old.system()).export(file, progress -> {}));
      Optional<String> journal = Optional.of("pekko.persistence.journal.inmem");
      Optional<String> none = Optional.empty();
      assertThat(get(ShardingAdmin.get(old.system()).copyTo(journal, none, none, progress -> {})))
          .asString()
          .contains("0 outbox messages, 0 timers and 1 call");
    }
    provider.isMended = true;

    try (Rig restored = oneNode(provider, AWAIT_RESTORE).startUnready()) {
      done(ShardingAdmin.get(restored.system()).restore(backups, progress -> {}));
      done(ShardingAdmin.get(restored.system()).resumeAllCalls());
      awaitCharged(card);
    }
    LATEST.remove(card);
    try (Rig imported = oneNode(provider, "").start()) {
      done(ShardingAdmin.get(imported.system()).allowingCalls().importFrom(file, progress -> {}));
      awaitCharged(card);
    }

    assertThat(provider.keysOfCards.get(card)).hasSize(1);
  }

  private static Rig.Builder oneNode(Provider provider, String settings) {
    return Rig.of(1)
        .settings(NodeSettings.NO_NETWORK + "troupe.sharding.shards = 2\n" + settings)
        .onStart(system -> start(system, provider));
  }

  @Test
  void an_ask_gives_its_status_and_a_call_needs_no_result() {
    EntityTypeKey<String> guest = EntityTypeKey.create(String.class, "Guest");
    List<Hook> posted = new CopyOnWriteArrayList<>();
    Function<Hook, CompletionStage<?>> post = hook -> completedFuture(posted.add(hook));
    CallPolicy policy = CallPolicy.backoff(ofSeconds(1), ofMinutes(10)).giveUpAfter(ofHours(23));
    var effects =
        DurableEffects.ofEvents(guest, String.class, String.class)
            .on(
                String.class,
                (state, event, out) -> {
                  if (event.equals("book")) {
                    out.call(RESERVE, "7a");
                  } else {
                    out.call(HOOK, new Hook("acme", event));
                  }
                })
            .onResult(
                RESERVE,
                (seat, reply) ->
                    reply.isSuccess() ? reply.getValue() : reply.getError().getMessage(),
                (seat, failure) -> failure.message());
    var guests =
        EventScript.<String, String, String>from("")
            .onCommand((effect, state, command) -> effect.persist(command))
            .onEvent((state, event) -> state);
    var seats =
        EventScript.<Reserve, String, String>from("")
            .onCommand((effect, state, it) ->
                state.isEmpty()
                    ? effect.persist("yours").thenReply(it.replyTo(), StatusReply::success)
                    : effect.reply(it.replyTo(), StatusReply.error("taken")))
            .onEvent((state, event) -> event);
    for (ActorSystem<?> node : cluster.systems()) {
      ReplicatedSharding sharding = ReplicatedSharding.get(node);
      sharding.serveAsk(RESERVE, SEAT, id -> id, (id, replyTo) -> new Reserve(replyTo), policy);
      sharding.serve(
          HOOK,
          (hook, key) -> post.apply(hook).thenAccept(response -> {}),
          CallPolicy.backoff(ofSeconds(1), ofMinutes(10)).perSecond(50).maxAttempts(8));
      sharding.init(
          Entity.of(SEAT, it -> seats.storedAs(PersistenceId.of("Seat", it.getEntityId()))),
          DurableEffects.none(SEAT));
      sharding.init(
          Entity.of(guest, it -> guests.storedAs(PersistenceId.of("Guest", it.getEntityId()))),
          effects);
    }

    for (String id : List.of("anna", "ben")) {
      ReplicatedSharding.get(cluster.system()).entityRefFor(guest, id).tell("book");
    }

    untilAsserted(() -> assertThat(posted).map(Hook::text).containsOnly("yours", "taken"));
  }

  @Test
  void a_group_that_is_no_name_is_refused_with_its_call() {
    for (String tenant : Arrays.asList(null, " ", "x".repeat(1_025))) {
      var effects =
          DurableEffects.ofEvents(TYPE, Step.class, String.class)
              .on(Priced.class, (card, e, out) -> out.call(HOOK, new Hook(tenant, "")));
      var kit = DurableEffectsTestKit.create(cluster.system(), effects, "anna");

      assertThatIllegalArgumentException()
          .isThrownBy(() -> kit.persist("visa", new Priced(1)))
          .withMessageContaining("the group of the call hook");
    }
  }

  @Test
  void the_test_kit_shows_a_call_and_gives_its_outcome() {
    ActorSystem<?> system = cluster.system();
    var kit = DurableEffectsTestKit.create(system, EFFECTS, "anna");
    kit.persist("visa", new Priced(900));

    var call = kit.calls(CHARGE).get(0);
    assertThat(call.request()).isEqualTo(new Charge("visa", 900));
    assertThat(kit.complete(call, new Receipt("r1"))).hasValue(new Charged("r1"));
  }

  /** Its id and its state are its card. */
  private static final class Subscription extends EventSourcedBehavior<Step, Step, String> {
    private final String card;

    private Subscription(String card) {
      super(PersistenceId.of(TYPE.name(), card));
      this.card = card;
    }

    @Override
    public String emptyState() {
      return card;
    }

    @Override
    public CommandHandler<Step, Step, String> commandHandler() {
      return (state, step) -> Effect().persist(step).thenRun(() -> LATEST.put(card, step));
    }

    @Override
    public EventHandler<String, Step> eventHandler() {
      return (state, step) -> state;
    }
  }

  private static final class Plan extends EventSourcedBehavior<GetPrice, Long, Long> {
    private Plan(String id) {
      super(PersistenceId.of(PLAN.name(), id));
    }

    @Override
    public Long emptyState() {
      return 900L;
    }

    @Override
    public CommandHandler<GetPrice, Long, Long> commandHandler() {
      return (cents, get) -> Effect().reply(get.replyTo(), cents);
    }

    @Override
    public EventHandler<Long, Long> eventHandler() {
      return (before, cents) -> cents;
    }
  }

  /** Its state is its last command. */
  private static final class Letter extends DurableStateBehavior<String, String> {
    private final String id;

    private Letter(String id) {
      super(PersistenceId.of(LETTER.name(), id));
      this.id = id;
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public org.apache.pekko.persistence.typed.state.javadsl.CommandHandler<String, String>
        commandHandler() {
      return (state, command) -> Effect().persist(command).thenRun(() -> LATEST.put(id, command));
    }
  }
}

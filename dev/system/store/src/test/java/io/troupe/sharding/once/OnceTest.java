package io.troupe.sharding.once;

import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.actors.spi.Stages;
import io.troupe.rig.NodeSettings;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.Purse;
import io.troupe.rig.samples.Purse.Command;
import io.troupe.rig.samples.Purse.How;
import io.troupe.rig.samples.Purse.Step;
import io.troupe.rig.samples.StateScript;
import io.troupe.sharding.AlreadyHandledException;
import io.troupe.sharding.AskInterruptedException;
import io.troupe.sharding.CommandFailedException;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.KeyReusedException;
import io.troupe.sharding.LoggedWarnings;
import io.troupe.sharding.Outbox;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.internal.base.pekko.JavaAndScala;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.ReadDeliveries;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.shard.client.Shard;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.state.javadsl.EffectBuilder;
import org.apache.pekko.persistence.typed.state.scaladsl.Effect$;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keys, sends and timers without a failover. Node 1 runs all entities; node 2 is a guest. */
class OnceTest {

  private static Rig cluster;

  @BeforeAll
  static void start(@TempDir Path directory) {
    cluster = Rig.of(1, directory).onStart(Purse::init).start();
    cluster.start("node-2", NodeSettings.GUEST);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static ReplicatedSharding on(String node) {
    return ReplicatedSharding.get(cluster.system(node));
  }

  static CompletionStage<List<String>> ask(EntityRef<Command> entity, Command command) {
    return entity.ask(command::to, PATIENCE);
  }

  private static CompletionStage<List<String>> ask(
      String node, String id, String key, Command command) {
    return ask(on(node).entityRefOnce(Purse.TYPE, id, key), command);
  }

  private static List<String> run(String id, Command command) {
    return get(ask(on("node-2").entityRefOnce(Purse.TYPE, id), command));
  }

  private static List<String> eventsOf(EntityTypeKey<Command> type, String id) {
    return get(ask(on("node-1").entityRefFor(type, id), Command.of("read").with(How.REPLY_ONLY)));
  }

  /** Asks again if the entity was just stopping. */
  private static List<String> eventsOf(String id) {
    return run(id, Command.of("read").with(How.REPLY_ONLY));
  }

  static Throwable failureOf(CompletionStage<?> ask) {
    return Stages.causeOf(
        get(ask.handle((reply, failure) -> failure == null ? new AssertionError(reply) : failure)));
  }

  /**
   * The ask fails because its command did. An ask that is slow is sent again, and then cannot know
   * what became of the other copy: it fails for the same reason, with an unknown outcome.
   */
  static void assertCommandFails(CompletionStage<?> ask, String reason) {
    assertThat(failureOf(ask))
        .hasMessageContaining(reason)
        .satisfiesAnyOf(
            failure -> assertThat(failure).isInstanceOf(CommandFailedException.class),
            failure ->
                assertThat(failure)
                    .isInstanceOf(AskInterruptedException.class)
                    .hasMessageContaining("sent more than once"));
  }

  private static EntityTypeKey<Command> start(
      String name, Function<PersistenceId, Behavior<Command>> create) {
    EntityTypeKey<Command> type = EntityTypeKey.create(Command.class, name);
    on("node-1")
        .init(
            Entity.of(type, it -> create.apply(PersistenceId.of(name, it.getEntityId()))),
            Purse.effects(type));
    return type;
  }

  private static Step send(String type, String id, Command command) {
    return out -> out.send(EntityTypeKey.create(Command.class, type), id, command);
  }

  private static Step send(String id, Command command) {
    return send("Purse", id, command);
  }

  private static List<Delivery> waitingOf(String persistenceId) {
    Shard shard = get(StoreNode.get(cluster.system("node-1")).shards().open()).of(persistenceId);
    Query.Builder query =
        Query.newBuilder()
            .setDeliveries(ReadDeliveries.newBuilder().setPersistenceId(persistenceId));
    return get(shard.readRows(query)).getDeliveries().getDeliveriesList();
  }

  private static void awaitFailure(String sender, String why) {
    untilAsserted(() ->
        assertThat(waitingOf("Purse|" + sender)).anyMatch(it -> it.getLastFailure().contains(why)));
  }

  @Test
  void each_repeat_gets_the_first_reply_from_any_node_also_a_refusal() {
    Command refused = Command.of("refused").with(How.REPLY_ONLY);
    Command three = Command.of("tagged").with(How.PERSIST_THREE);
    assertThat(get(ask("node-1", "a", "k0", refused))).isEmpty();
    List<CompletionStage<List<String>>> copies =
        Stream.of("node-1", "node-2", "node-1", "node-2")
            .map(node -> ask(node, "a", "k1", three))
            .toList();
    copies.forEach(copy -> assertThat(get(copy)).hasSize(3));
    run("a", Command.of("later"));

    assertThat(get(ask("node-2", "a", "k0", refused))).isEmpty();
    assertThat(get(ask("node-2", "a", "k1", three))).hasSize(3);
    assertThat(Purse.HANDLED).containsOnlyOnce("a:refused", "a:tagged");
  }

  @Test
  void another_command_with_a_key_is_refused_and_another_entity_has_its_own_keys() {
    get(ask("node-1", "b", "k", Command.of("30")));

    assertThat(failureOf(ask("node-2", "b", "k", Command.of("300"))))
        .isInstanceOf(KeyReusedException.class)
        .hasMessageContainingAll("The first command stands", "byFingerprint");
    assertThat(get(ask("node-2", "b2", "k", Command.of("300")))).containsExactly("300");
    assertThat(eventsOf("b")).containsExactly("30");
  }

  @Test
  void a_reply_that_comes_too_late_to_be_stored_reaches_only_the_first_asker() {
    Command late = Command.of("x").with(How.REPLY_IN_THEN_RUN);
    assertThat(get(ask("node-2", "c", "k", late))).containsExactly("x");

    assertThat(failureOf(ask("node-2", "c", "k", late)))
        .isInstanceOfSatisfying(
            AlreadyHandledException.class, it -> assertThat(it.hasPersisted()).isTrue());
  }

  @Test
  void the_stored_reply_goes_out_if_the_entity_fails_after_its_write() {
    assertThat(run("d", Command.of("x").with(How.THROW_IN_THEN_RUN))).containsExactly("x");
  }

  @Test
  void a_repeat_of_a_stashed_command_waits_for_it() {
    Command waiting = Command.of("x").with(How.WAIT_IF_CLOSED);
    CompletionStage<List<String>> first = ask("node-1", "e", "k", waiting);
    CompletionStage<List<String>> repeat = ask("node-1", "e", "k", waiting);
    get(ask("node-1", "e", "other", Command.of("open")));

    assertThat(get(first)).containsExactly("open", "x");
    assertThat(get(repeat)).containsExactly("open", "x");
  }

  @Test
  void a_command_that_fails_leaves_its_key_free_and_those_behind_it_keep_their_order() {
    List<Command> bad =
        List.of(
            Command.of("x").with(How.THROW),
            Command.of("adapter throws"),
            Command.of("no serializer"));
    List<CompletionStage<List<String>>> failing = new ArrayList<>();
    for (int i = 0; i < 9; i++) {
      failing.add(ask("node-2", "f", "bad" + i, bad.get(i % 3)));
      ask("node-2", "f", "good" + i, Command.of("" + i));
    }

    failing.forEach(ask -> assertCommandFails(ask, ""));
    assertThat(get(ask("node-2", "f", "bad1", Command.of("9"))))
        .isEqualTo(List.of("0123456789".split("")));
  }

  @Test
  void a_supervised_entity_gets_its_stashed_commands_again_after_a_restart() {
    EntityTypeKey<Command> type =
        start(
            "Supervised",
            id ->
                Behaviors.supervise(DurableEffects.around(new Purse(id)))
                    .onFailure(SupervisorStrategy.restart()));
    EntityRef<Command> entity = on("node-1").entityRefOnce(type, "a");
    CompletionStage<List<String>> stashed = ask(entity, Command.of("x").with(How.WAIT_IF_CLOSED));

    assertThat(failureOf(ask(entity, Command.of("").with(How.THROW))))
        .hasMessageContaining("as the test wishes");
    get(ask(entity, Command.of("open")));

    assertThat(get(stashed)).containsExactly("open", "x");
  }

  @Test
  void an_entity_that_cannot_have_rows_names_the_fix() {
    Map<String, EntityTypeKey<Command>> types =
        Map.of(
            "PersistenceId.of",
            start("Misnamed", id -> new Purse(PersistenceId.ofUniqueId("other"))),
            "ofState",
            start("Mistaken", OnceTest::latest));

    types.forEach((fix, type) ->
        assertCommandFails(ask(on("node-1").entityRefOnce(type, "a"), Command.of("x")), fix));
  }

  @Test
  void an_ask_fails_if_its_entity_can_never_start() {
    EntityTypeKey<Command> type =
        start(
            "Broken",
            id -> {
              throw new IllegalStateException("as the test wishes");
            });

    assertThat(failureOf(ask(on("node-1").entityRefOnce(type, "a"), Command.of("x"))))
        .isInstanceOf(AskInterruptedException.class);
  }

  @Test
  void bad_keys_types_timeouts_and_commands_are_refused_at_once() {
    ReplicatedSharding sharding = on("node-2");
    EntityTypeKey<Object> plain = EntityTypeKey.create(Object.class, "Plain");
    sharding.init(Entity.of(plain, it -> Behaviors.empty()));
    EntityRef<Command> entity = sharding.entityRefOnce(Purse.TYPE, "g");

    assertThatThrownBy(() -> sharding.entityRefOnce(Purse.TYPE, "g", " "))
        .hasMessageContaining("key is empty");
    assertThatThrownBy(() -> sharding.entityRefOnce(Purse.TYPE, "g", "ä".repeat(513)))
        .hasMessageContaining("1024 bytes");
    assertThatThrownBy(() -> sharding.entityRefOnce(Purse.TYPE, ""))
        .hasMessageContaining("is empty");
    assertThatThrownBy(() -> sharding.entityRefOnce(plain, "g"))
        .hasMessageContaining("DurableEffects.none");
    assertThatThrownBy(() -> sharding.entityRefOnce(Purse.TYPE, "x".repeat(1_024)))
        .hasMessageContaining("1024 bytes");
    assertThatThrownBy(() ->
            sharding.init(Entity.of(plain, it -> Behaviors.empty()), DurableEffects.none(plain)))
        .hasMessageContaining("first call of init");
    assertThatThrownBy(() ->
            AskPattern.<Command, List<String>>ask(
                entity, Command.of("x")::to, PATIENCE, cluster.system("node-2").scheduler()))
        .hasMessageContaining("call ask on the reference");
    assertThat(failureOf(entity.<List<String>>ask(Command.of("x")::to, Duration.ofMinutes(6))))
        .hasMessageContaining("at most 300 s");
    assertThat(failureOf(ask(entity, Command.of("x".repeat(300_000)))))
        .hasMessageContaining("too large");
  }

  @Test
  void sends_beyond_the_limits_fail_their_command_and_nothing_is_stored() {
    Map<String, Step> bad =
        Map.of(
            "more than 1000 outbox messages",
            out ->
                IntStream.range(0, 1001).forEach(i -> out.send(Purse.TYPE, "h2", Command.of("x"))),
            "cannot be serialized",
            out -> out.send(EntityTypeKey.create(Object.class, "Purse"), "h2", new Object()),
            "at most 65536",
            out -> out.schedule("t", Duration.ZERO, Command.of("x".repeat(70_000))),
            "timer name is empty",
            out -> out.cancel(""));

    bad.forEach((why, step) ->
        assertCommandFails(
            ask("node-1", "h", "k", Command.of("x", send("h2", Command.of("y")), step)), why));
    assertThat(eventsOf("h")).isEmpty();
    assertThat(waitingOf("Purse|h")).isEmpty();
    assertThat(eventsOf("h2")).isEmpty();
  }

  @Test
  void sends_keep_their_order_also_from_plain_commands_and_are_not_made_again_in_a_replay() {
    List<String> texts = IntStream.range(0, 20).mapToObj(String::valueOf).toList();
    texts.forEach(text ->
        on("node-2")
            .entityRefFor(Purse.TYPE, "i")
            .tell(Command.of(text, send("i2", Command.of(text)))));
    failureOf(ask("node-2", "i", "stops", Command.of("").with(How.THROW)));
    run("i", Command.of("last", send("i2", Command.of("").with(How.NO_REPLY))));

    untilAsserted(() -> assertThat(waitingOf("Purse|i")).isEmpty());
    assertThat(eventsOf("i2")).isEqualTo(texts);
  }

  @Test
  void more_senders_than_an_entity_takes_at_once_all_get_through() {
    List<String> senders = IntStream.range(0, 100).mapToObj(i -> "many" + i).toList();
    senders.forEach(id ->
        on("node-1")
            .entityRefFor(Purse.TYPE, id)
            .tell(Command.of("x", send("popular", Command.of(id)))));

    untilAsserted(
        () -> assertThat(eventsOf("popular")).containsExactlyInAnyOrderElementsOf(senders));
  }

  @Test
  void an_entity_that_does_not_answer_holds_up_no_other_send() {
    CompletableFuture<Void> mayStart = new CompletableFuture<>();
    start(
        "Blocked",
        id -> {
          mayStart.join();
          return new Purse(id);
        });
    try {
      for (int i = 0; i < 500; i++) {
        on("node-1")
            .entityRefFor(Purse.TYPE, "o" + i)
            .tell(Command.of("x", send("Blocked", "a", Command.of("x"))));
      }
      run("o499", Command.of("y", send("unblocked", Command.of("free"))));

      untilAsserted(() -> assertThat(eventsOf("unblocked")).containsExactly("free"));
    } finally {
      mayStart.complete(null);
    }
  }

  @Test
  void a_command_that_cannot_be_deserialized_fails_its_ask() {
    assertCommandFails(
        ask("node-2", "p", "k", Command.of("x", new Unreadable())), "cannot be deserialized");
  }

  @Test
  void a_stuck_send_says_why_and_blocks_only_its_pair() {
    try (LoggedWarnings logged = new LoggedWarnings(cluster.system("node-1").name())) {
      run(
          "j",
          Command.of(
              "x",
              send("Later", "a", Command.of("1")),
              send("Later", "a", Command.of("2")),
              send("j2", Command.of("").with(How.THROW)),
              send("j3", Command.of("").with(How.UNHANDLED)),
              send("j4", Command.of("stashed").with(How.WAIT_IF_CLOSED)),
              send("j5", Command.of("free"))));
      Stream.of("is not started", "as the test wishes", "unhandled()", "stashed")
          .forEach(why -> awaitFailure("j", why));
      untilAsserted(() -> assertThat(eventsOf("j5")).containsExactly("free"));

      EntityTypeKey<Command> later = start("Later", Purse::new);
      run("j4", Command.of("open"));

      untilAsserted(() -> assertThat(waitingOf("Purse|j")).hasSize(2));
      assertThat(eventsOf(later, "a")).containsExactly("1", "2");
      assertThat(eventsOf("j4")).containsExactly("open", "stashed");
      assertThat(logged.lines())
          .noneMatch(it -> it.contains("does not handle a command with a key"));
    }
  }

  @Test
  void a_timer_fires_once_and_not_early_and_its_successor_replaces_it() {
    long before = System.currentTimeMillis();
    run(
        "k",
        Command.of(
            "set",
            out -> out.schedule("t", Duration.ZERO, Command.of("replaced")),
            out -> out.schedule("t", Duration.ofMillis(300), Command.of("fired")),
            out -> out.scheduleAt("far", Instant.MAX, Command.of("never"))));

    untilAsserted(() -> assertThat(Purse.HANDLED).contains("k:fired"));
    assertThat(System.currentTimeMillis() - before).isGreaterThanOrEqualTo(300);
    untilAsserted(() -> assertThat(waitingOf("Purse|k")).hasSize(1));
    assertThat(eventsOf("k")).containsExactly("set", "fired");
  }

  @Test
  void a_timer_that_is_cancelled_in_the_stash_takes_no_effect() {
    run(
        "l",
        Command.of(
            "set",
            out -> out.schedule("t", Duration.ZERO, Command.of("fired").with(How.WAIT_IF_CLOSED))));
    awaitFailure("l", "stashed");

    run("l", Command.of("open", out -> out.cancel("t")));

    assertThat(eventsOf("l")).containsExactly("set", "open");
    assertThat(waitingOf("Purse|l")).isEmpty();
    assertThat(Purse.HANDLED).containsOnlyOnce("l:fired");
  }

  @Test
  void a_durable_state_has_keys_and_effects_also_when_it_is_deleted() {
    EntityTypeKey<Command> type = EntityTypeKey.create(Command.class, "Latest");
    on("node-1")
        .init(
            Entity.of(type, it -> latest(PersistenceId.of("Latest", it.getEntityId()))),
            DurableEffects.ofState(type, String.class)
                .on(
                    Command.class,
                    (state, command, out) ->
                        out.send(Purse.TYPE, "m", Command.of("now " + state))));
    for (String text : List.of("one", "one", "delete", "read", "two", "delete", "read")) {
      assertThat(get(ask(on("node-1").entityRefOnce(type, "a", text), Command.of(text))))
          .containsExactly(text.length() == 3 ? text : "empty");
    }

    untilAsserted(() -> assertThat(waitingOf("Latest|a")).isEmpty());
    assertThat(eventsOf("m")).containsExactly("now one", "now empty", "now two");
  }

  @Test
  void the_scala_api_has_the_same_keys() {
    var type = JavaAndScala.asScala(Purse.TYPE);
    get(ask("node-1", "n", "k", Command.of("x")));

    assertThat(get(ask(on("node-2").entityRefOnce(type, "n", "k").asJava(), Command.of("x"))))
        .containsExactly("x");
  }

  private record Unreadable() implements Step {
    @Override
    public void run(Outbox<Command> out) {}

    private Object readResolve() {
      throw new IllegalStateException("as the test wishes");
    }
  }

  /** Keeps the text of its last command. */
  private static Behavior<Command> latest(PersistenceId id) {
    return StateScript.<Command, String>from("empty")
        .onCommand((effect, state, command) ->
            (switch (command.text()) {
                  case "delete" -> deletion();
                  case "read" -> effect.none();
                  default -> effect.persist(command.text());
                })
                .thenReply(command.replyTo(), now -> List.of(now)))
        .storedAs(id);
  }

  /** Only Pekko's Scala API can delete. */
  @SuppressWarnings("unchecked")
  private static EffectBuilder<String> deletion() {
    return (EffectBuilder<String>) Effect$.MODULE$.<String>delete();
  }
}

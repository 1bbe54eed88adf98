package io.troupe.sharding.once;

import static io.troupe.sharding.once.OnceTest.failureOf;
import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static io.troupe.testkit.multijvm.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.Rig;
import io.troupe.rig.Shared;
import io.troupe.sharding.AlreadyHandledException;
import io.troupe.sharding.AskFailure;
import io.troupe.sharding.AskInterruptedException;
import io.troupe.sharding.AskRefusedException;
import io.troupe.sharding.CommandComparison;
import io.troupe.sharding.CommandFailedException;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.KeyReusedException;
import io.troupe.sharding.ReplicatedSharding;
import java.io.InvalidObjectException;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.pattern.AskTimeoutException;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import scala.Option;

/** A true repeat gets the first reply, and that reply is the same as without a key. */
class RepeatsTest {
  private static final EntityTypeKey<Ask> EVENTS = EntityTypeKey.create(Ask.class, "Events");
  private static final EntityTypeKey<Ask> STATE = EntityTypeKey.create(Ask.class, "State");

  private ActorSystem<?> system;
  private ReplicatedSharding sharding;
  private ActorRef<ShardingEnvelope<Ask>> states;

  /** Is answered with the entity's sequence number, unless the content is a reply itself. */
  private record Ask(Object content, ActorRef<Object> replyTo) implements Serializable {}

  private record Unreadable() implements Serializable {
    private Object readResolve() throws InvalidObjectException {
      throw new InvalidObjectException("its class is gone");
    }
  }

  /** Has the fields that Kotlin makes for {@code by lazy}. */
  private static final class Basket implements Serializable {
    private final int items;
    private final Object[] label$delegate = {null};

    Basket(int items) {
      this.items = items;
    }

    @Override
    public String toString() {
      label$delegate[0] = items + " items";
      return (String) label$delegate[0];
    }
  }

  /** Has its own {@code replyTo}, in an {@code Optional} or an {@code Option}. */
  private record Redirected(Object reply, Object replyTo) {
    void answer() {
      Object found =
          replyTo instanceof Option<?> option
              ? option.get()
              : ((Optional<?>) replyTo).orElseThrow();
      ((ActorRef<?>) found).unsafeUpcast().tell(reply);
    }
  }

  private static final class Order implements Serializable {
    private long cents;
    private boolean isValid;
    private String total;
    private String label;

    Order(long cents) {
      this.cents = cents;
    }

    void setCents(long cents) {
      this.cents = cents;
    }

    void validate() {
      isValid = cents > 0;
    }

    void prepare() {
      total = cents + " cents";
    }

    private void setLabel(String label) {
      this.label = label;
    }

    String label() {
      if (label == null) {
        setLabel((isValid ? total : "invalid") + " " + cents);
      }
      return label;
    }

    @Override
    public String toString() {
      return "order";
    }
  }

  @BeforeEach
  void start(@Shared Rig cluster) {
    system = cluster.system();
    sharding = ReplicatedSharding.get(system);
    sharding.init(
        Entity.of(EVENTS, it -> Behaviors.setup(context -> new Events(it.getEntityId(), context))),
        DurableEffects.none(EVENTS));
    states =
        sharding.init(
            Entity.of(
                STATE, it -> Behaviors.setup(context -> new State(it.getEntityId(), context))),
            DurableEffects.none(STATE));
  }

  private static CompletionStage<Object> ask(EntityRef<Ask> entity, Object content) {
    return entity.ask(replyTo -> new Ask(content, replyTo), PATIENCE);
  }

  /** The first command of each entity is handled at the end of its recovery. */
  @ParameterizedTest
  @CsvSource({"Events, 2", "State, 1"})
  void a_reply_has_the_same_sequence_number_with_a_key_as_without(String name, long step) {
    EntityTypeKey<Ask> type = EntityTypeKey.create(Ask.class, name);
    for (long command = 1; command <= 3; command++) {
      EntityRef<Ask> withKey = sharding.entityRefOnce(type, "keyed", "key-" + command);

      assertThat(get(ask(sharding.entityRefFor(type, "plain"), ""))).isEqualTo(command * step);
      assertThat(get(ask(withKey, ""))).isEqualTo(command * step);
      assertThat(get(ask(withKey, ""))).isEqualTo(command * step);
    }
  }

  @Test
  void a_lazy_value_that_the_handler_has_read_makes_no_difference() {
    EntityRef<Ask> entity = sharding.entityRefOnce(STATE, "lazy", "key");
    Basket basket = new Basket(3);
    Object first = get(ask(entity, basket));

    assertThat(get(ask(entity, basket))).isEqualTo(first);
    assertThat(failureOf(ask(entity, new Basket(4)))).isInstanceOf(KeyReusedException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"validate", "prepare", "label"})
  void an_object_may_change_itself_between_the_tries_but_its_caller_may_not(String method) {
    EntityRef<Ask> entity = sharding.entityRefOnce(STATE, method, "key");
    Order order = new Order(30);
    Object first = get(ask(entity, order));

    switch (method) {
      case "validate" -> order.validate();
      case "prepare" -> order.prepare();
      default -> assertThat(order.label()).isNotEmpty();
    }
    assertThat(get(ask(entity, order))).isEqualTo(first);

    order.setCents(60);
    assertThat(failureOf(ask(entity, order)))
        .isInstanceOf(KeyReusedException.class)
        .hasMessageContainingAll("transient", "byFingerprint");
  }

  @Test
  void an_object_that_goes_to_two_entities_with_one_key_counts_as_each_has_got_it() {
    Order order = new Order(30);
    get(ask(sharding.entityRefOnce(STATE, "payer", "transfer"), order));
    order.validate();
    EntityRef<Ask> payee = sharding.entityRefOnce(STATE, "payee", "transfer");
    Object first = get(ask(payee, order));
    Order fresh = new Order(30);
    fresh.validate();

    assertThat(get(ask(payee, fresh))).isEqualTo(first);
    assertThat(failureOf(ask(payee, new Order(30)))).isInstanceOf(KeyReusedException.class);
  }

  @Test
  void a_stored_reply_that_cannot_be_read_says_that_the_command_was_handled() {
    EntityRef<Ask> entity = sharding.entityRefOnce(STATE, "unreadable", "key");
    get(ask(entity, new Unreadable()));

    Throwable failure = failureOf(ask(entity, new Unreadable()));

    assertThat(failure)
        .isInstanceOf(AlreadyHandledException.class)
        .hasRootCauseMessage("its class is gone");
    assertThat(AskFailure.of(failure))
        .isEqualTo(new AskFailure(AskFailure.Effect.YES, AskFailure.Repeat.NEVER));
  }

  @Test
  void a_command_of_other_classes_is_refused_while_those_of_the_first_are_unchanged() {
    EntityRef<Ask> entity =
        sharding.entityRefOnce(STATE, "classes", "tenant|aB3dE6gH9jK2mN5pQ8sT1vW4");
    get(ask(entity, new Basket(1)));

    assertThat(failureOf(ask(entity, "text")))
        .isInstanceOf(KeyReusedException.class)
        .hasMessageContaining("would count twice");
  }

  @Test
  void a_caller_may_give_the_fingerprint_or_have_nothing_compared() {
    Object first = get(ask(compared(CommandComparison.byFingerprint("pay 30")), "id 1"));

    assertThat(get(ask(compared(CommandComparison.byFingerprint("pay 30")), "id 2")))
        .isEqualTo(first);
    assertThat(failureOf(ask(compared(CommandComparison.byFingerprint("pay 31")), "id 1")))
        .isInstanceOf(KeyReusedException.class);
    assertThat(get(ask(compared(CommandComparison.none()), "id 3"))).isEqualTo(first);
    assertThat(get(ask(compared(CommandComparison.byFields()), "id 4"))).isEqualTo(first);
  }

  private EntityRef<Ask> compared(CommandComparison comparison) {
    return sharding.entityRefOnce(STATE, "compared", "key", comparison);
  }

  @Test
  void a_failure_that_an_entity_passes_on_does_not_say_that_its_own_command_may_be_repeated() {
    Object ofInnerAsk = StatusReply.error(new AskRefusedException("overloaded"));

    Throwable failure =
        failureOf(
            sharding
                .entityRefFor(STATE, "forwarding")
                .askWithStatus(replyTo -> new Ask(ofInnerAsk, replyTo.unsafeUpcast()), PATIENCE));

    assertThat(failure).isInstanceOf(AskRefusedException.class);
    assertThat(AskFailure.of(failure))
        .isEqualTo(new AskFailure(AskFailure.Effect.UNKNOWN, AskFailure.Repeat.NEVER));
  }

  @ParameterizedTest
  @ValueSource(strings = {"entity", "optional", "option", "region", "classic"})
  void a_failure_that_an_entity_passes_on_is_known_as_such_also_if_pekko_has_made_the_ask(
      String way) {
    Object content = StatusReply.error(new AskRefusedException("overloaded"));
    Function<ActorRef<StatusReply<Object>>, Ask> command =
        replyTo -> new Ask(content, replyTo.unsafeUpcast());
    CompletionStage<Object> reply =
        switch (way) {
          case "entity" ->
              AskPattern.askWithStatus(
                  sharding.entityRefFor(STATE, way), command, PATIENCE, system.scheduler());
          case "optional", "option" ->
              AskPattern.<Ask, Object>askWithStatus(
                  sharding.entityRefFor(STATE, way),
                  replyTo ->
                      new Ask(
                          new Redirected(
                              content,
                              way.equals("option") ? Option.apply(replyTo) : Optional.of(replyTo)),
                          system.ignoreRef()),
                  PATIENCE,
                  system.scheduler());
          case "region" ->
              AskPattern.<ShardingEnvelope<Ask>, Object>askWithStatus(
                  states,
                  replyTo -> new ShardingEnvelope<>(way, command.apply(replyTo)),
                  PATIENCE,
                  system.scheduler());
          default ->
              Patterns.askWithReplyTo(
                      Adapter.toClassic(states),
                      replyTo ->
                          new ShardingEnvelope<>(way, command.apply(Adapter.toTyped(replyTo))),
                      PATIENCE)
                  .thenApply(status -> ((StatusReply<?>) status).getValue());
        };

    assertThat(AskFailure.of(failureOf(reply)))
        .isEqualTo(new AskFailure(AskFailure.Effect.UNKNOWN, AskFailure.Repeat.NEVER));
  }

  @Test
  void each_failure_says_whether_its_command_took_effect_and_may_be_repeated() {
    Map<Throwable, String> meanings =
        Map.of(
            new AskTimeoutException(""),
            "UNKNOWN ONLY_WITH_SAME_KEY",
            new AskInterruptedException(""),
            "UNKNOWN ONLY_WITH_SAME_KEY",
            new IllegalStateException(new AskRefusedException("of another ask")),
            "UNKNOWN ONLY_WITH_SAME_KEY",
            new AskRefusedException(""),
            "NO SAFE",
            new ExecutionException(new CompletionException(new CommandFailedException(""))),
            "NO SAFE",
            new AlreadyHandledException("", false),
            "UNKNOWN NEVER",
            new CommandFailedException("", true),
            "UNKNOWN ONLY_WITH_SAME_KEY",
            new KeyReusedException(""),
            "UNKNOWN NEVER",
            StatusReply.error("no money").getError(),
            "UNKNOWN NEVER");

    meanings.forEach((failure, meaning) ->
        assertThat(AskFailure.of(failure))
            .as(failure.toString())
            .extracting(it -> it.effect() + " " + it.repeat())
            .isEqualTo(meaning));
  }

  private static final class Events extends EventSourcedBehavior<Ask, String, String> {
    private final ActorContext<Ask> context;

    Events(String id, ActorContext<Ask> context) {
      super(PersistenceId.of(EVENTS.name(), id));
      this.context = context;
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<Ask, String, String> commandHandler() {
      return (state, ask) ->
          Effect()
              .persist(List.of("a", "b"))
              .thenReply(ask.replyTo(), now -> lastSequenceNumber(context));
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return String::concat;
    }
  }

  private static final class State extends DurableStateBehavior<Ask, String> {
    private final ActorContext<Ask> context;

    State(String id, ActorContext<Ask> context) {
      super(PersistenceId.of(STATE.name(), id));
      this.context = context;
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public org.apache.pekko.persistence.typed.state.javadsl.CommandHandler<Ask, String>
        commandHandler() {
      return (state, ask) ->
          Effect()
              .persist(ask.content().toString())
              .thenRun(now -> {
                if (ask.content() instanceof Redirected redirected) {
                  redirected.answer();
                }
              })
              .thenReply(
                  ask.replyTo(),
                  now ->
                      (ask.content() instanceof Unreadable || ask.content() instanceof StatusReply)
                          ? ask.content()
                          : lastSequenceNumber(context));
    }
  }
}

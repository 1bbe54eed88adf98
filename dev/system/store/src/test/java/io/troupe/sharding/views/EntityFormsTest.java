package io.troupe.sharding.views;

import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigUtil;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.Note;
import io.troupe.rig.samples.Note.Write;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.Rehearsal;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.Views;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandlerWithReply;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehaviorWithEnforcedReplies;
import org.apache.pekko.persistence.typed.scaladsl.Effect$;
import org.apache.pekko.persistence.typed.scaladsl.EventSourcedBehavior$;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.MDC;

/** The forms in which people write entities. The id of an entity names its form. */
@Tag("ci")
class EntityFormsTest {
  /** With a single permit to recover, one that is lost stops all entities. */
  private static final String SETTINGS = "pekko.persistence.max-concurrent-recoveries = 1";

  private static final EntityTypeKey<Write> TYPE = EntityTypeKey.create(Write.class, "Form");
  private static final View<String> TEXTS = View.of("texts", String.class);
  private static final SupervisorStrategy BACKOFF =
      SupervisorStrategy.restartWithBackoff(Duration.ofMillis(10), Duration.ofMillis(10), 0);
  private static final Map<String, Form> FORMS = forms();

  private static Rig cluster;
  private static AdminResult<Rehearsal.Result> rehearsed;

  interface Form extends Function<PersistenceId, Behavior<Write>> {}

  private static Map<String, Form> forms() {
    Map<String, Form> forms = new LinkedHashMap<>();
    forms.put("enforced replies", Diary::new);
    forms.put("Scala", EntityFormsTest::inScala);
    forms.put("setup and narrow", id -> Behaviors.<Write>setup(context -> new Diary(id)).narrow());
    forms.put("withTimers", id -> Behaviors.withTimers(timers -> new Diary(id)));
    forms.put("withStash", id -> Behaviors.withStash(1, stash -> new Diary(id)));
    forms.put("start", id -> started(new Diary(id)));
    forms.put("start of a state", id -> started(Note.withState(id)));
    forms.put("start with around", id -> started(supervised(DurableEffects.around(new Diary(id)))));
    forms.put("supervise", id -> supervised(inScala(id)));
    forms.put("supervise of a state", id -> supervised(Note.withState(id)));
    forms.put("supervise of start", id -> supervised(started(new Diary(id))));
    forms.put("withMdc", id -> Behaviors.withMdc(Write.class, Map.of("a", "b"), new Diary(id)));
    forms.put("logMessages", id -> supervised(Behaviors.logMessages(new Diary(id))));
    forms.put(
        "monitor",
        id ->
            Behaviors.setup(context ->
                Behaviors.monitor(Write.class, context.getSystem().ignoreRef(), new Diary(id))));
    forms.put("transformMessages", id -> transformed(new Diary(id), text -> text));
    forms.put(
        "intercept", id -> Behaviors.intercept(Audit::new, DurableEffects.around(new Diary(id))));
    forms.put(
        "around outside",
        id -> DurableEffects.around(supervised(Behaviors.logMessages(new Diary(id)))));
    ManualForms.all()
        .forEach((name, form) -> {
          forms.put(name, form);
          forms.put("start of " + name, id -> supervised(started(form.apply(id))));
        });
    return forms;
  }

  /** Each entity writes without a view first, so that its row must come from a build. */
  @BeforeAll
  static void start(@TempDir Path directory) {
    Entity<Write, ?> entity = Entity.of(TYPE, it -> create(it.getEntityId()));
    cluster = Rig.of(1, directory).settings(SETTINGS).start();
    sharding().init(entity);
    for (String form : FORMS.keySet()) {
      get(sharding().entityRefFor(TYPE, form).<String>ask(to -> new Write("a", to), PATIENCE));
    }
    cluster.stop("node-1");
    cluster.start(
        "node-1",
        "troupe.persistence.leveldb { journal.dir = %s, snapshot-store.dir = %s }"
            .formatted(
                ConfigUtil.quoteString(directory.resolve("journal").toString()),
                ConfigUtil.quoteString(directory.resolve("snapshots").toString())));
    rehearsed = rehearseWithACopy();
    sharding()
        .init(
            entity,
            DurableEffects.none(TYPE)
                .view(TEXTS, (text, rows) -> rows.put(ViewKey.of("all"), text.toString())));
  }

  private static Behavior<Write> create(String form) {
    return FORMS.get(form).apply(PersistenceId.of(TYPE.name(), form));
  }

  private static AdminResult<Rehearsal.Result> rehearseWithACopy() {
    ShardingAdmin admin = ShardingAdmin.get(cluster.system("node-1"));
    CopySource copy =
        CopySource.empty()
            .withJournal("troupe.persistence.leveldb.journal")
            .withSnapshotStore("troupe.persistence.leveldb.snapshot-store")
            .withStateStore("troupe.persistence.leveldb.durable-state")
            .withIds(
                FORMS.keySet().stream().map(it -> PersistenceId.of(TYPE.name(), it).id()).toList());
    untilAsserted(() ->
        assertThat(
                get(
                    admin.copyTo(
                        copy.journal(), copy.snapshotStore(), copy.stateStore(), it -> {})))
            .isInstanceOf(AdminResult.Done.class));
    return get(
        admin.rehearse(
            Rehearsal.of(copy).withType(TYPE.name(), EntityFormsTest::create), it -> {}));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @TestFactory
  Stream<DynamicTest> each_form_takes_keys_and_views() {
    untilAsserted(() ->
        assertThat(Views.get(cluster.system("node-1")).read(TEXTS.all())).succeedsWithin(PATIENCE));
    return FORMS.keySet().stream()
        .map(form ->
            DynamicTest.dynamicTest(
                form,
                () -> {
                  assertThat(rowOf(form)).containsExactly("a");
                  String first = get(ask(TYPE, form, "b"));
                  String last = get(ask(TYPE, form, "c"));

                  assertThat(get(ask(TYPE, form, "b"))).isEqualTo(first).endsWith("b");
                  assertThat(rowOf(form)).containsExactly(last);
                }));
  }

  @Test
  void each_form_takes_a_rehearsal() {
    assertThat(rehearsed.<Long>match(done -> done.value().same(), refused -> 0L, unknown -> 0L))
        .as("%s", rehearsed)
        .isEqualTo(FORMS.size());
  }

  @Test
  void a_start_that_fails_once_is_left_to_the_supervisor() {
    Map.<String, UnaryOperator<Behavior<Write>>>of(
            "Plain", it -> supervised(it),
            "Around", it -> DurableEffects.around(Behaviors.logMessages(supervised(it))),
            "Audited", it -> Behaviors.intercept(Audit::new, DurableEffects.around(supervised(it))))
        .forEach((name, layers) -> {
          EntityTypeKey<Write> type = init(name, id -> layers.apply(failingOnce(new Diary(id))));

          assertThat(ask(type, "a", "x")).as(name).succeedsWithin(PATIENCE).isEqualTo("x");
        });
  }

  @Test
  void the_interceptors_of_pekko_see_a_command_with_a_key() {
    EntityTypeKey<Write> type =
        init(
            "Seen",
            id ->
                supervised(
                    transformed(
                        Behaviors.withMdc(
                            Write.class, write -> Map.of("text", write.text()), new Diary(id)),
                        text -> "<" + Integer.parseInt(text) + ">")));
    get(ask(type, "a", "1")); // the first command waits in a stash, which keeps no MDC

    assertThat(get(ask(type, "a", "2"))).isEqualTo("<1><2> with <2>");
    assertThat(failureOf(ask(type, "a", "no number"))).contains("NumberFormatException");
  }

  @Test
  void an_entity_keeps_its_keys_when_its_supervisor_restarts_it() {
    EntityTypeKey<Write> type = init("Restarted", id -> supervised(started(new Diary(id))));
    get(ask(type, "a", "1"));

    assertThat(failureOf(ask(type, "a", "throw"))).contains("as the test wishes");
    assertThat(get(ask(type, "a", "2"))).isEqualTo("12");
    assertThat(get(ask(type, "a", "1"))).isEqualTo("1");
  }

  @Test
  void started_entities_that_passivate_while_they_wait_for_a_permit_lose_no_command() {
    EntityTypeKey<Write> type = EntityTypeKey.create(Write.class, "Brief");
    sharding()
        .init(
            Entity.of(
                type,
                it ->
                    Behaviors.setup(context -> {
                      it.getShard().tell(new ClusterSharding.Passivate<>(context.getSelf()));
                      return started(new Diary(PersistenceId.of(type.name(), it.getEntityId())));
                    })),
            DurableEffects.none(type));

    for (String expected : List.of("x", "xx")) {
      assertThat(
              IntStream.range(0, 10)
                  .mapToObj(i ->
                      sharding()
                          .entityRefFor(type, "id" + i)
                          .<String>ask(to -> new Write("x", to), PATIENCE))
                  .toList())
          .allSatisfy(reply -> assertThat(get(reply)).isEqualTo(expected));
    }
  }

  @Test
  void a_form_that_cannot_be_served_gets_the_line_to_write() {
    Map.of(
            "$Audit would not see commands with a key, outbox messages and timers. If it need not,"
                + " write Behaviors.intercept(interceptor, DurableEffects.around(behavior))",
            init("Intercepted", id -> supervised(Behaviors.intercept(Audit::new, new Diary(id)))),
            "$Audit would not see",
            init(
                "Second",
                id -> supervised(failingOnce(Behaviors.intercept(Audit::new, new Diary(id))))),
            "in place of start(behavior, context), return the behavior itself",
            init("Early", id -> started(supervised(new Diary(id)))),
            "Behaviors.setup(context -> new Account(id))",
            init("Late", id -> Behaviors.receiveMessage(first -> new Diary(id))))
        .forEach((fix, type) -> assertThat(failureOf(ask(type, "a", "x"))).contains(fix));

    assertThat(get(ask(init("Next", Diary::new), "a", "x"))).isEqualTo("x");
  }

  private static ReplicatedSharding sharding() {
    return ReplicatedSharding.get(cluster.system("node-1"));
  }

  private static EntityTypeKey<Write> init(String name, Form form) {
    EntityTypeKey<Write> type = EntityTypeKey.create(Write.class, name);
    sharding()
        .init(
            Entity.of(type, it -> form.apply(PersistenceId.of(name, it.getEntityId()))),
            DurableEffects.none(type));
    return type;
  }

  /** The text is also the key. */
  private static CompletionStage<String> ask(EntityTypeKey<Write> type, String id, String text) {
    return sharding().entityRefOnce(type, id, text).ask(to -> new Write(text, to), PATIENCE);
  }

  private static String failureOf(CompletionStage<?> ask) {
    return get(ask.handle((reply, failure) -> String.valueOf(failure)));
  }

  private static Stream<String> rowOf(String id) {
    return get(Views.get(cluster.system("node-1")).read(TEXTS.all())).rows().stream()
        .filter(row -> row.entityId().equals(id))
        .map(row -> row.value());
  }

  private static Behavior<Write> failingOnce(Behavior<Write> behavior) {
    AtomicBoolean hasFailed = new AtomicBoolean();
    return Behaviors.setup(context -> {
      if (!hasFailed.getAndSet(true)) {
        throw new IllegalStateException("as the test wishes");
      }
      return behavior;
    });
  }

  private static Behavior<Write> started(Behavior<Write> behavior) {
    return Behaviors.setup(context -> EventSourcedBehavior.start(behavior, context));
  }

  private static Behavior<Write> supervised(Behavior<Write> behavior) {
    return Behaviors.supervise(behavior)
        .onFailure(IllegalStateException.class, BACKOFF)
        .onFailure(IllegalArgumentException.class, SupervisorStrategy.restart());
  }

  private static Behavior<Write> transformed(
      Behavior<Write> behavior, Function<String, String> change) {
    return Behaviors.transformMessages(
        Write.class,
        behavior,
        cases -> cases.match(Write.class, it -> new Write(change.apply(it.text()), it.replyTo())));
  }

  @SuppressWarnings("unchecked") // Java does not see that this Scala trait is a behavior
  private static Behavior<Write> inScala(PersistenceId id) {
    return (Behavior<Write>)
        EventSourcedBehavior$.MODULE$.<Write, String, String>withEnforcedReplies(
            id,
            "",
            (state, write) ->
                Effect$.MODULE$
                    .<String, String>persist(write.text())
                    .thenReply(write.replyTo(), after -> after),
            String::concat);
  }

  /** Appends each text. Its reply also has what the MDC says. */
  private static final class Diary
      extends EventSourcedBehaviorWithEnforcedReplies<Write, String, String> {
    private Diary(PersistenceId id) {
      super(id);
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandlerWithReply<Write, String, String> commandHandler() {
      return (state, write) -> {
        if (write.text().equals("throw")) {
          throw new IllegalStateException("as the test wishes");
        }
        String mdc = MDC.get("text") == null ? "" : " with " + MDC.get("text");
        return Effect().persist(write.text()).thenReply(write.replyTo(), after -> after + mdc);
      };
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return String::concat;
    }
  }

  private static final class Audit extends BehaviorInterceptor<Write, Write> {
    private Audit() {
      super(Write.class);
    }

    @Override
    public Behavior<Write> aroundReceive(
        TypedActorContext<Write> context, Write write, ReceiveTarget<Write> target) {
      return target.apply(context, write);
    }
  }
}

package io.troupe.simulator.actors;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.AlreadyHandledException;
import io.troupe.sharding.AskFailure;
import io.troupe.sharding.AskRefusedException;
import io.troupe.sharding.CommandFailedException;
import io.troupe.sharding.KeyReusedException;
import io.troupe.simulator.actors.Tellers.Command;
import io.troupe.simulator.actors.Tellers.Ignore;
import io.troupe.simulator.actors.Tellers.Note;
import io.troupe.simulator.actors.Tellers.PassOn;
import io.troupe.simulator.actors.Tellers.PutOff;
import io.troupe.simulator.actors.Tellers.Schedule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.pattern.Patterns;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An asker gets only its own answer, and hears of "no effect" only if that is certain. */
@Tag("ci")
@Steps.Given(nodes = 1, settings = Tellers.SETTINGS)
class AskOutcomesTest extends StoreSteps {
  private static final Duration TIMEOUT = ofSeconds(20);

  private final Tellers tellers = new Tellers();
  private ActorRef<ShardingEnvelope<Command>> region;

  @Override
  void prepare() {
    tellers.init(world.system(0));
  }

  @Test
  void a_command_whose_work_a_later_message_stores_is_not_said_to_have_no_effect() {
    String id = Tellers.SUPERVISED;
    Function<ActorRef<Object>, Command> pay =
        replyTo -> new PutOff(new Note("paid", replyTo), false);
    assertThat(end(once(id, "1").ask(pay, TIMEOUT))).isCompletedWithValue("paid");

    Throwable repeat = failureOf(once(id, "1"), pay);
    Throwable thrown =
        failureOf(once(id, "2"), replyTo -> new PutOff(new Note("paid too", null), true));
    Throwable passedOn =
        failureOf(
            world.sharding(0).entityRefFor(Tellers.TYPE, id),
            replyTo -> new PassOn(new AskRefusedException("of another ask"), replyTo));
    world.pass(ofSeconds(1));

    assertThat(tellers.notesOf(id)).containsExactly("paid", "paid too");
    assertThat(repeat).isInstanceOf(AlreadyHandledException.class);
    assertThat(thrown).isInstanceOf(CommandFailedException.class);
    assertThat(List.of(repeat, thrown, passedOn))
        .extracting(it -> AskFailure.of(it).effect())
        .containsOnly(AskFailure.Effect.UNKNOWN);
    assertThat(failureOf(once(id, "1"), Ignore::new)).isInstanceOf(KeyReusedException.class);
  }

  @Test
  void an_answer_that_a_timer_gives_after_a_restart_reaches_no_later_asker() {
    restart();
    askInBothWays(replyTo -> new Schedule(ofSeconds(10), new Note("for anna", replyTo)));
    world.pass(ofSeconds(5));

    restart();
    List<CompletionStage<Object>> ofBen = askInBothWays(Ignore::new);
    world.await("a timer has not fired", () -> !tellers.notesOf("a").isEmpty());
    world.await("a timer has not fired", () -> !tellers.notesOf("b").isEmpty());
    world.pass(ofSeconds(1));

    SoftAssertions.assertSoftly(
        each -> ofBen.forEach(ask -> each.assertThat(ask.toCompletableFuture()).isNotDone()));
  }

  private List<CompletionStage<Object>> askInBothWays(Function<ActorRef<Object>, Command> command) {
    // Pekko gives a replyTo its name at the first use of its path.
    Function<ActorRef<Object>, Command> named =
        replyTo -> {
          assertThat(replyTo.path().name()).isNotEmpty();
          return command.apply(replyTo);
        };
    List<CompletionStage<Object>> asks = new ArrayList<>();
    asks.add(world.sharding(0).entityRefFor(Tellers.TYPE, "a").ask(named, TIMEOUT));
    asks.add(
        Patterns.askWithReplyTo(
            Adapter.toClassic(region),
            replyTo -> new ShardingEnvelope<>("b", named.apply(Adapter.toTyped(replyTo))),
            TIMEOUT));
    return asks;
  }

  private void restart() {
    world.restart(0);
    region = tellers.init(world.system(0));
  }

  private Throwable failureOf(
      EntityRef<Command> entity, Function<ActorRef<Object>, Command> command) {
    return end(entity.ask(command, TIMEOUT)).handle((reply, failure) -> failure).join();
  }

  private CompletableFuture<Object> end(CompletionStage<Object> ask) {
    CompletableFuture<Object> result = ask.toCompletableFuture();
    world.await("the ask has not ended", result::isDone);
    return result;
  }

  private EntityRef<Command> once(String id, String key) {
    return world.sharding(0).entityRefOnce(Tellers.TYPE, id, key);
  }
}

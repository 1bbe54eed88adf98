package io.troupe.simulator.actors;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.spi.DeliveryFilter;
import io.troupe.simulator.actors.Tellers.Command;
import io.troupe.simulator.actors.Tellers.Gated;
import io.troupe.simulator.actors.Tellers.Note;
import io.troupe.simulator.actors.Tellers.Poison;
import io.troupe.simulator.actors.Tellers.Schedule;
import io.troupe.simulator.actors.Tellers.Send;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sends and timers whose receiver throws, or waits for what cannot come; in virtual time. */
@Steps.Given(nodes = 1, settings = Tellers.SETTINGS)
@Tag("full")
class FailingReceiversTest extends StoreSteps {
  private static final int SENDERS = 40;

  private final Tellers tellers = new Tellers();

  @Override
  void prepare() {
    tellers.init(world.system(0));
  }

  @Test
  void good_commands_pass_those_that_throw_and_the_list_has_the_cause_of_each() {
    String id = Tellers.SUPERVISED;
    Duration inTime = Tellers.LONGEST_BACKOFF.plusMillis(500);
    poison(id);
    world.pass(ofSeconds(5));

    for (int i = 0; i < 10; i++) {
      String text = "good " + i;
      var asked = ask(world.sharding(0).entityRefOnce(Tellers.TYPE, id), "ask " + text, inTime);
      var plain = ask(world.sharding(0).entityRefFor(Tellers.TYPE, id), "plain " + text, inTime);
      tell(text, new Send(id, new Note(text, null)));
      world.pass(inTime);

      assertThat(asked).isCompletedWithValue("ask " + text);
      assertThat(plain).isCompletedWithValue("plain " + text);
      assertThat(tellers.notesOf(id)).contains(text);
    }
    assertThat(world.stuck(DeliveryFilter.ALL))
        .hasSize(SENDERS)
        .allMatch(it -> it.lastFailure().orElseThrow().contains("IllegalStateException"));
    while (Set.copyOf(tellers.thrown()).size() < SENDERS && secondsSoFar() < 150) {
      world.pass(ofSeconds(1));
    }
    world.pass(ofSeconds(61));

    assertThat(world.stuck(DeliveryFilter.ALL))
        .hasSize(SENDERS)
        .allSatisfy(it ->
            assertThat(it.lastFailure())
                .hasValue("java.lang.IllegalStateException: poison of " + it.persistenceId()));
  }

  @Test
  void retries_lose_no_plain_message_and_cost_few_restarts_and_end_when_the_cause_is_mended() {
    poison("till");
    world.pass(ofMillis(100));
    List<String> told = new ArrayList<>();

    for (int i = 0; i < 1_500; i++) {
      told.add("note " + i);
      tell("till", new Note("note " + i, null));
      world.pass(ofMillis(i < 1_000 ? 1 : 28));
    }

    assertThat(tellers.thrown()).hasSizeBetween(SENDERS, SENDERS + 10);
    assertThat(tellers.notesOf("till")).isEqualTo(told);
    tellers.mend();
    world.pass(ofSeconds(30));
    assertThat(tellers.notesOf("till")).hasSize(told.size() + SENDERS).doesNotHaveDuplicates();
  }

  @Test
  void a_single_timer_that_throws_is_soon_tried_again() {
    tell("till", new Schedule(Duration.ZERO, new Poison("timer")));
    world.await("it has not thrown", () -> tellers.thrown().size() == 2);

    tellers.mend();
    world.pass(ofSeconds(1));

    assertThat(tellers.notesOf("till")).containsExactly("timer");
  }

  @Test
  void health_names_a_pair_whose_receiver_has_stashed_the_first_send() {
    tell("anna", new Send("door", new Gated()));
    tell("anna", new Send("door", new Note("open", null)));
    world.pass(ofSeconds(8));

    assertThat(world.problemsAt(0))
        .singleElement()
        .asString()
        .contains("an entity of type Teller in shard " + world.shards(0).numberOf("Teller|door"))
        .contains("has stashed it", "this pair cannot go on")
        .doesNotContain("anna", "door");
  }

  @Test
  @Given(nodes = 3, settings = "troupe.sharding.shards = 5")
  void a_receiver_that_stashes_the_sends_of_all_shards_is_one_finding() {
    tellers.init(world.system(1));
    tellers.init(world.system(2));
    world.awaitSpreadLeaders(0);
    for (int i = 0; i < SENDERS; i++) {
      tell("sender" + i, new Send("door", new Gated()));
    }
    world.pass(ofSeconds(15));

    assertThat(world.problemsAt(0)).singleElement().asString().contains("has stashed it");
  }

  private void poison(String receiver) {
    for (int i = 0; i < SENDERS; i++) {
      tell("sender" + i, new Send(receiver, new Poison("poison of Teller|sender" + i)));
    }
    world.await("nothing has thrown", () -> !tellers.thrown().isEmpty());
  }

  private static CompletableFuture<Object> ask(
      EntityRef<Command> entity, String text, Duration timeout) {
    return entity.<Object>ask(replyTo -> new Note(text, replyTo), timeout).toCompletableFuture();
  }

  private long secondsSoFar() {
    return Duration.ofNanos(world.time().nowNanos()).toSeconds();
  }

  private void tell(String id, Command command) {
    world.sharding(0).entityRefFor(Tellers.TYPE, id).tell(command);
    world.runAll();
  }
}

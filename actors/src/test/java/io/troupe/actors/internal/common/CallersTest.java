package io.troupe.actors.internal.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.Outcome.Reason;
import io.troupe.protocols.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.Test;

class CallersTest {
  /** A request that notes why it was given up. */
  private record Asked(String name, List<String> givenUp) implements Awaited {
    @Override
    public void giveUp(String why) {
      givenUp.add(name + ": " + why);
    }
  }

  private long now;
  private final List<String> answers = new ArrayList<>();
  private final List<String> givenUp = new ArrayList<>();
  private final TestInbox<Asked> actor = TestInbox.create();
  private final Callers<Asked, String> callers =
      new Callers<>(
          "group seats",
          new Callers.Bounds(2, 100, 60, "max-bytes", 5),
          new ByteBudget(1 << 20),
          new Texts(),
          () -> now);

  @Test
  void what_is_asked_before_the_actor_has_started_reaches_it_first() {
    ask("early");
    callers.started(actor.getRef());
    ask("late");

    assertThat(names()).containsExactly("early", "late");
  }

  @Test
  void while_the_actor_is_stopped_every_request_is_given_up_at_once() {
    ask("early");
    callers.stopped();
    ask("late");
    callers.started(actor.getRef());
    ask("again");

    String why = "group seats is stopped on this node";
    assertThat(givenUp).containsExactly("early: " + why, "late: " + why);
    assertThat(names()).containsExactly("again");
  }

  @Test
  void groups_that_ask_for_all_get_equal_parts_of_the_budget_and_leave_one_free() {
    ByteBudget budget = new ByteBudget(40L * Callers.REQUEST_BYTES);
    List<Callers<Asked, String>> greedy = List.of(within(budget), within(budget), within(budget));

    for (int i = 0; i < 100; i++) {
      greedy.forEach(group -> group.admit(0, answers::add));
    }

    assertThat(greedy).map(Callers::requests).containsExactly(10, 10, 10);
    assertThat(answers).hasSize(270).allMatch(it -> it.contains("troupe.budget.request-bytes"));
    assertThat(within(budget).admit(0, answers::add)).isPresent();
  }

  @Test
  void requests_that_end_give_their_part_of_the_budget_back() {
    ByteBudget budget = new ByteBudget(40L * (Callers.REQUEST_BYTES + 50));

    for (int life = 0; life < 3; life++) {
      Callers<Asked, String> group = within(budget);
      for (int i = 0; i < 100; i++) {
        group.admit(50, answers::add);
      }

      assertThat(group.requests()).isEqualTo(20);
      group.end("closed");
    }
  }

  @Test
  void a_group_is_served_whatever_others_hold() {
    ByteBudget budget = new ByteBudget(Callers.REQUEST_BYTES);
    within(budget).admit(0, answers::add);
    Callers<Asked, String> other = within(budget);

    assertThat(other.admit(50, answers::add)).isPresent();
    assertThat(other.admit(50, answers::add)).isEmpty();
  }

  private Callers<Asked, String> within(ByteBudget budget) {
    return new Callers<>(
        "group",
        new Callers.Bounds(1_000, 1 << 20, 60, "max-bytes", 5),
        budget,
        new Texts(),
        () -> now);
  }

  @Test
  void what_exceeds_a_bound_is_refused_and_an_answer_makes_room() {
    Caller<String> first = admit(50).orElseThrow();
    assertThat(admit(61)).isEmpty();
    assertThat(admit(51)).isEmpty();
    assertThat(admit(50)).isPresent();
    assertThat(admit(0)).isEmpty();

    first.answer(() -> "done");

    assertThat(admit(50)).isPresent();
    assertThat(answers)
        .containsExactly(
            "TOO_LARGE: the request takes 61 bytes; max-bytes is 60",
            "OVERLOADED: the limit of this node is 2 requests or 100 bytes at once",
            "OVERLOADED: the limit of this node is 2 requests or 100 bytes at once",
            "done");
  }

  @Test
  void an_answer_that_cannot_be_decoded_is_unknown() {
    admit(0).orElseThrow().answer(() -> String.valueOf(1 / answers.size()));

    assertThat(answers)
        .containsExactly(
            "unknown: the answer cannot be decoded: java.lang.ArithmeticException: / by zero");
  }

  /** Replies may have been lost with the actors; of two answers the first counts. */
  @Test
  void when_the_system_ends_all_who_wait_are_answered_once() {
    Caller<String> caller = admit(0).orElseThrow();
    callers.started(actor.getRef());

    callers.end("the ActorSystem has ended");
    caller.answer(() -> "late");
    ask("after the end");

    assertThat(answers).containsExactly("unknown: the ActorSystem has ended");
    assertThat(givenUp).hasSize(1);
  }

  @Test
  void who_waits_for_an_actor_that_hangs_is_answered_and_the_request_keeps_its_room() {
    Caller<String> first = admit(0).orElseThrow();
    now = Duration.ofSeconds(1).toNanos();
    Caller<String> second = admit(0).orElseThrow();

    now += 6;
    callers.answerLate();
    callers.answerLate();

    assertThat(answers)
        .containsExactly(
            "unknown: there was no outcome in time; the request may still be carried out");
    assertThat(admit(0)).isEmpty();
    first.answer(() -> "late");
    second.answer(() -> "done");
    assertThat(answers).hasSize(3).endsWith("done").doesNotContain("late");
  }

  private record Texts() implements Callers.Outcomes<String> {
    @Override
    public String rejected(Reason reason, String message) {
      return reason + ": " + message;
    }

    @Override
    public String unknown(String message) {
      return "unknown: " + message;
    }
  }

  @Test
  void who_cannot_take_a_refusal_harms_nobody() {
    Optional<Caller<String>> refused =
        callers.admit(
            Bytes.wrap(new byte[61]),
            outcome -> {
              throw new IllegalStateException(outcome);
            });

    assertThat(refused).isEmpty();
  }

  private void ask(String name) {
    callers.tell(new Asked(name, givenUp));
  }

  private Optional<Caller<String>> admit(int size) {
    return callers.admit(Bytes.wrap(new byte[size]), answers::add);
  }

  private List<String> names() {
    return actor.getAllReceived().stream().map(Asked::name).toList();
  }
}

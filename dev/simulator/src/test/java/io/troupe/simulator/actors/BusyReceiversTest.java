package io.troupe.simulator.actors;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.shard.client.ShardHandOver;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sends and timers whose receivers are busy, stash them, or cannot be reached; in virtual time. */
@Steps.Given(nodes = 1)
@Tag("ci")
class BusyReceiversTest extends StoreSteps {
  private final Tallies tallies = new Tallies("Tally");

  @Override
  void prepare() {
    tallies.init(world.system(0));
  }

  @Test
  @Tag("full")
  void a_backlog_delays_only_its_own_receiver() {
    fanIn(2_000, "add");
    world.await("not all have sent", () -> !tallies.eventsOf("sender1999").isEmpty());
    int before = tallies.eventsOf("total").size();

    tell("a", "timer 0 ring");
    tell("b", "send c hello");
    while (tallies.eventsOf("a").size() + tallies.eventsOf("c").size() < 3
        && tallies.eventsOf("total").size() < 2_000) {
      world.pass(ofMillis(5));
    }

    assertThat(before).isLessThan(1_000);
    assertThat(tallies.eventsOf("total").size() - before).isLessThan(50);
    timeUntil("total", 2_000);
  }

  @Test
  @Tag("full")
  @Given(settings = "troupe.sharding.shards = 31")
  void a_send_passes_the_backlog_of_more_receivers_than_have_queues() {
    tell("b", "start");
    tell("c", "start");
    timeUntil("c", 1);
    IntStream.range(0, 6).forEach(i -> tell("sender" + i, "spread 1000 r" + i + "-"));
    while (tallies.events() < 100) {
      world.pass(ofMillis(1));
    }

    tell("b", "send c hello");
    while (tallies.eventsOf("c").size() < 2 && tallies.events() < 1_000) {
      world.pass(ofMillis(1));
    }

    assertThat(tallies.eventsOf("c")).containsExactly("start", "hello");
  }

  @Test
  void timers_whose_times_have_passed_fire_in_their_order() {
    tell("a", "timers 0,-5000,-10000");

    timeUntil("a", 4);
    assertThat(tallies.eventsOf("a")).endsWith("ring -10000", "ring -5000", "ring 0");
  }

  @Test
  @Tag("full")
  void a_receiver_that_stashes_gets_sends_as_quickly_as_plain_messages() {
    IntStream.range(0, 200).forEach(i -> tell("plain", "slow " + i));
    Duration plain = timeUntil("plain", 200);

    fanIn(200, "slow");

    assertThat(timeUntil("total", 200)).isLessThan(plain.multipliedBy(13).dividedBy(10));
  }

  @Test
  @Tag("full")
  @Given(settings = "pekko.persistence.typed.stash-capacity = 50")
  void sends_wait_in_a_stash_once_and_the_send_that_ends_their_wait_passes_them() {
    fanIn(100, "gated");
    for (int minute = 0; minute < 25; minute++) {
      tell("sender" + minute, "send total add " + minute); // waits behind its pair's first
      tell("other" + minute, "send total note " + minute); // its receipt expires meanwhile
      passMinute();
    }
    tell("total", "gated plain");
    int starts = tallies.startsOf("total");

    tell("other0", "send total open");
    world.pass(ofSeconds(3));

    assertThat(tallies.eventsOf("total")).contains("gated plain").hasSize(152);
    assertThat(tallies.startsOf("total")).as("no write is refused").isEqualTo(starts);
  }

  @Test
  @Tag("full")
  @Given(settings = "pekko.persistence.typed.stash-capacity = 5")
  void a_send_that_a_full_stash_drops_comes_again() {
    fanIn(10, "gated");
    world.pass(ofSeconds(2));
    tell("total", "open");

    assertThat(timeUntil("total", 11)).isLessThan(ofSeconds(20));
  }

  @Test
  @Tag("full")
  void a_clock_that_was_ahead_puts_no_attempt_off() {
    tell("a", "send total gated");
    tell("a", "send total next");
    world.pass(ofSeconds(1));
    world.setTimeOfDayError(0, Duration.ofHours(1));
    world.pass(ofSeconds(3));
    world.setTimeOfDayError(0, Duration.ZERO);
    tell("total", "open");

    assertThat(timeUntil("total", 3)).isLessThan(Duration.ofMinutes(1));
  }

  @Test
  void timers_keep_their_order_when_their_type_starts_late() {
    tell("a", "timer 5000 open");
    tell("a", "timer 10000 close");
    world.pass(ofSeconds(1));
    restartWithAnotherType();
    world.pass(ofSeconds(8));
    tallies.init(world.system(0));

    timeUntil("a", 4);
    assertThat(tallies.eventsOf("a")).endsWith("open", "close");
  }

  @Test
  @Tag("full")
  void timers_keep_their_order_through_a_stash_and_pass_one_that_fails() {
    List<String> timers = IntStream.range(0, 80).mapToObj(i -> "slow " + i).toList();
    tell("a", "timer 0 unhandled");
    timers.forEach(timer -> tell("a", "timer 1000 " + timer));

    timeUntil("a", 161);
    assertThat(tallies.eventsOf("a")).containsSubsequence(timers);
  }

  @Test
  @Tag("full")
  void a_large_command_is_read_when_its_turn_has_come() {
    String large = "x".repeat(600);
    tell("a", "timer 0 send total gated " + large);
    world.pass(ofSeconds(1));
    restartWithAnotherType();
    tallies.init(world.system(0));
    tell("total", "open");

    timeUntil("total", 2);
    assertThat(tallies.eventsOf("total")).endsWith("gated " + large);
  }

  @Test
  @Tag("full")
  void the_cause_is_logged_if_a_shard_cannot_store_the_outcome_of_an_attempt() {
    Warnings.of(
        "io.troupe.sharding.internal.entity.delivery",
        lines -> {
          tell("a", "send total unhandled");
          world.pass(ofMillis(100));
          world.all().get(0).disk().fill();

          world.await(
              "nothing is logged",
              () ->
                  lines.stream()
                      .anyMatch(
                          it -> it.matches(".*its outbox messages and timers.*hold-timeout.*")));
        });
  }

  @Test
  @Tag("full")
  @Given(settings = "troupe.sharding { shards = 2, entities.max-held-messages = 300 }")
  void many_receivers_that_stash_leave_room_for_the_commands_of_others() {
    for (int i = 0; i < 400; i++) {
      tell("sender" + i, "send gate" + i + " gated");
      world.pass(ofMillis(20));
    }
    world.pass(ofSeconds(10));

    tell("a", "send gate0 open");
    world.pass(ofSeconds(1));

    assertThat(tallies.eventsOf("gate0")).containsExactly("open", "gated");
    IntStream.range(1, 400).forEach(i -> tell("gate" + i, "open"));
    IntStream.range(1, 400).forEach(i -> timeUntil("gate" + i, 2));
  }

  @Test
  @Tag("full")
  @Given(settings = "pekko.persistence.typed.stash-capacity = 256")
  void the_timer_that_ends_the_wait_passes_any_number_of_stashed_timers() {
    IntStream.range(0, 200).forEach(i -> tell("a", "timer 1000 gated " + i));
    tell("a", "timer 3000 open");

    assertThat(timeUntil("a", 402)).isLessThan(ofSeconds(15));
  }

  @Test
  @Tag("full")
  void timers_keep_their_order_while_a_slow_entity_works_through_its_stash() {
    List<String> timers = IntStream.range(0, 100).mapToObj(i -> "slower " + i).toList();
    timers.forEach(timer -> tell("a", "timer 1000 " + timer));

    timeUntil("a", 200);
    assertThat(tallies.eventsOf("a")).containsSubsequence(timers);
  }

  @Test
  @Tag("full")
  void timers_keep_their_order_through_a_long_wait_in_a_stash() {
    List<String> timers = IntStream.range(0, 200).mapToObj(i -> "gated " + i).toList();
    timers.forEach(timer -> tell("a", "timer 1000 " + timer));
    tell("a", "timer 20000 open");

    timeUntil("a", 402);
    assertThat(tallies.eventsOf("a")).containsSubsequence(timers);
  }

  /** Each time has the timers' latest attempts in another order. */
  @ParameterizedTest
  @CsvSource({"3, 2000, 7", "3, 2000, 9", "3, 2000, 38", "32, 10, 20"})
  @Tag("full")
  @Given(settings = "troupe.sharding.shards = 2")
  void stashed_timers_keep_their_order_when_a_hand_over_is_called_off(
      int count, int apartMillis, int afterSeconds) {
    List<String> timers = IntStream.range(0, count).mapToObj(i -> "gated " + i).toList();
    timers.forEach(
        timer -> tell("a", "timer " + apartMillis * timers.indexOf(timer) + " " + timer));
    Tallies others = new Tallies("Other");
    others.init(world.system(0));
    IntStream.range(0, 10).forEach(i -> others.tell(world.system(0), "o" + i, "start"));
    world.pass(ofSeconds(afterSeconds));

    ShardHandOver handOver = world.get(world.store(0).shards().open()).of("Tally|a").handOver();
    handOver.addWorkers("Tally", () -> {}); // so that this type stops in a step of its own
    Iterator<Boolean> isWanted = List.of(true, false).iterator();
    assertThat(world.get(handOver.prepare(isWanted::next))).isFalse();
    world.pass(ofSeconds(3));
    assertThat(tallies.startsOf("a")).isEqualTo(2);
    tell("a", "open");

    assertThat(timeUntil("a", 2 * count + 1)).isLessThan(ofSeconds(1));
    assertThat(tallies.eventsOf("a")).containsSubsequence(timers);
  }

  @Test
  @Tag("full")
  void timers_leave_room_in_a_stash_whose_capacity_the_entity_sets() {
    String id = Tallies.WITH_SMALL_STASH;
    for (int i = 0; i < 80; i++) {
      tell(id, "timer 1000 gated " + i);
      timeUntil(id, i + 1);
    }
    world.pass(ofSeconds(20));
    tell(id, "gated plain");
    tell(id, "open");

    timeUntil(id, 162);
  }

  private void restartWithAnotherType() {
    world.restart(0);
    new Tallies("Other").init(world.system(0));
  }

  /** The clock leaps over most of it. */
  private void passMinute() {
    world.pass(ofSeconds(2));
    var clock = world.all().get(0).clock();
    clock.freeze();
    world.pass(ofSeconds(56));
    clock.jump(ofSeconds(56).toNanos());
    clock.thaw();
    world.pass(ofSeconds(2));
  }

  private void fanIn(int senders, String command) {
    for (int i = 0; i < senders; i++) {
      tell("sender" + i, "send total " + command + " " + i);
    }
  }

  private void tell(String id, String command) {
    tallies.tell(world.system(0), id, command);
    world.runAll();
  }

  private Duration timeUntil(String id, int events) {
    long began = world.time().nowNanos();
    world.await(
        () -> tallies.eventsOf(id).size() >= events,
        () -> id + " has only " + tallies.eventsOf(id).size() + " events");
    assertThat(tallies.eventsOf(id)).hasSize(events).doesNotHaveDuplicates();
    return Duration.ofNanos(world.time().nowNanos() - began);
  }
}

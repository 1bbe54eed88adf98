package io.troupe.actors.internal.group;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeadlinesTest {
  private final ManualScheduler time = new ManualScheduler();
  private final Deadlines deadlines = new Deadlines(time, time::nanoTime);
  private final List<String> due = new ArrayList<>();

  private Deadlines.Alarm alarm(String name, long millis) {
    Deadlines.Alarm alarm = deadlines.newAlarm(() -> due.add(name));
    alarm.set(ofMillis(millis).toNanos());
    return alarm;
  }

  @Test
  void a_thousand_deadlines_have_one_timer() {
    for (int i = 1_000; i > 0; i--) {
      alarm("group-" + i, i);
    }

    assertThat(time.tasks()).isEqualTo(1);
    time.pass(ofMillis(500));
    assertThat(due).hasSize(500).startsWith("group-1").endsWith("group-500");
    assertThat(time.tasks()).isEqualTo(1);
    time.pass(ofMillis(500));
    assertThat(due).hasSize(1_000);
    assertThat(time.tasks()).isZero();
  }

  @Test
  void equal_deadlines_are_all_reported_with_the_oldest_alarm_first() {
    alarm("ring", 10);
    alarm("shard", 10);

    time.pass(ofMillis(10));

    assertThat(due).containsExactly("ring", "shard");
  }

  @Test
  void only_the_last_deadline_of_an_alarm_counts() {
    alarm("later", 10).set(ofMillis(30).toNanos());
    alarm("earlier", 30).set(ofMillis(5).toNanos());

    time.pass(ofMillis(5));
    assertThat(due).containsExactly("earlier");
    time.pass(ofMillis(24));
    assertThat(due).containsExactly("earlier");
    time.pass(ofMillis(1));
    assertThat(due).containsExactly("earlier", "later");
  }

  @Test
  void an_alarm_that_is_cancelled_does_not_keep_the_next_from_being_reported() {
    alarm("stopped", 10).cancel();
    alarm("running", 20);

    time.pass(ofMillis(10));
    time.pass(ofMillis(10));

    assertThat(due).containsExactly("running");
  }
}

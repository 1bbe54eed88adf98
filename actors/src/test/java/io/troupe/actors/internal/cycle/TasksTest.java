package io.troupe.actors.internal.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TasksTest {
  private static final long MAX_WAIT = 100;

  private final Tasks tasks = new Tasks(MAX_WAIT);
  private final List<String> ran = new ArrayList<>();

  private Runnable task(String name) {
    return () -> ran.add(name);
  }

  private void runAll(long nowNanos) {
    while (!tasks.isEmpty()) {
      tasks.next(nowNanos).run();
    }
  }

  @Test
  void mailboxes_run_before_each_step_and_steps_run_in_their_order() {
    tasks.add(Step.WAKE, task("wake"), 0);
    tasks.add(Step.SEND, task("send"), 0);
    tasks.add(Step.PROPOSE, () -> tasks.add(task("first leader")), 0);
    tasks.add(Step.PROPOSE, () -> tasks.add(task("second leader")), 0);
    tasks.add(task("mailbox"));

    runAll(0);

    assertThat(ran).containsExactly("mailbox", "first leader", "second leader", "send", "wake");
    assertThat(tasks.next(0)).isNull();
  }

  @Test
  void a_step_that_has_waited_too_long_comes_before_the_mailboxes() {
    tasks.add(task("first mailbox"));
    tasks.add(task("second mailbox"));
    tasks.add(Step.SEND, task("send"), 0);
    tasks.add(Step.SEND, task("send more"), MAX_WAIT - 1);

    tasks.next(MAX_WAIT - 1).run();
    runAll(MAX_WAIT);

    assertThat(ran).containsExactly("first mailbox", "send", "send more", "second mailbox");
  }

  @Test
  void an_earlier_step_that_always_has_work_does_not_hold_back_a_later_one() {
    tasks.add(Step.WAKE, task("wake"), 0);
    for (long now = 0; now <= 3 * MAX_WAIT; now += MAX_WAIT / 2) {
      tasks.add(Step.PROPOSE, task("propose"), now);
      tasks.next(now).run();
    }

    assertThat(ran).contains("wake");
  }
}

package io.troupe.sharding.internal.entity.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.entity.hosting.TenureGuard.GoOn;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.internal.PoisonPill;
import org.apache.pekko.actor.typed.internal.PoisonPillInterceptor;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

class TenureGuardTest {
  private final EntityLease tenure = new EntityLease(true, System::nanoTime);
  private final List<ActorRef<Object>> asking = new ArrayList<>();
  private final List<String> handled = new ArrayList<>();
  private final BehaviorTestKit<Object> entity =
      BehaviorTestKit.create(
          Behaviors.intercept(
              () -> new TenureGuard<String>(tenure, asking::add),
              Behaviors.intercept(PoisonPillInterceptor::new, counting(1))));

  /** Each message is handled by another behavior than the one before. */
  private Behavior<String> counting(int next) {
    return Behaviors.receiveMessage(
        message -> {
          handled.add(next + message);
          return counting(next + 1);
        });
  }

  @Test
  void messages_are_handled_while_this_node_is_certain_to_lead_alone() {
    tenure.extendTo(Long.MAX_VALUE);

    entity.run("a");
    entity.run("b");

    assertThat(handled).containsExactly("1a", "2b");
    assertThat(asking).isEmpty();
  }

  @Test
  void else_they_wait_in_order_until_it_is_again() {
    entity.run("a");
    entity.run("b");
    assertThat(handled).isEmpty();
    assertThat(asking).containsExactly(entity.getRef());

    tenure.extendTo(Long.MAX_VALUE);
    entity.run("c");
    assertThat(handled).isEmpty();
    entity.run(new GoOn());
    while (entity.selfInbox().hasMessages()) {
      entity.run(entity.selfInbox().receiveMessage());
    }
    entity.run("d");

    assertThat(handled).containsExactly("1a", "2b", "3c", "4d");
    assertThat(asking).hasSize(1);
  }

  @Test
  void an_entity_that_is_to_stop_first_handles_what_waits() {
    entity.run("a");
    entity.run("b");
    entity.signal(PoisonPill.instance());
    assertThat(entity.isAlive()).isTrue();

    tenure.extendTo(Long.MAX_VALUE);
    entity.run(new GoOn());
    entity.run(entity.selfInbox().receiveMessage());
    assertThat(handled).containsExactly("1a", "2b");

    entity.signal((Signal) entity.selfInbox().receiveMessage());
    assertThat(entity.isAlive()).isFalse();
  }

  @Test
  void it_may_end_while_messages_wait() {
    entity.run("a");
    entity.run("b");
    tenure.extendTo(Long.MAX_VALUE);
    entity.run(new GoOn());
    tenure.end();
    entity.run(entity.selfInbox().receiveMessage());

    assertThat(handled).containsExactly("1a");
    assertThat(asking).hasSize(2);
    assertThat(entity.selfInbox().hasMessages()).isFalse();
  }
}

package io.troupe.sharding.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.AskFailure;
import io.troupe.sharding.DurableCall;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.Outbox;
import io.troupe.sharding.testkit.DurableEffectsTestKit.Send;
import io.troupe.sharding.testkit.DurableEffectsTestKit.Timer;
import java.io.NotSerializableException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.serialization.SerializerWithStringManifest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import scala.concurrent.duration.FiniteDuration;

class DurableEffectsTestKitTest {
  private static final EntityTypeKey<Object> TYPE = EntityTypeKey.create(Object.class, "Clerk");
  private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
  private static final Duration HOUR = Duration.ofHours(1);
  private static final ActorTestKit ACTORS =
      ActorTestKit.create(
          ConfigFactory.parseString(
              """
              pekko.actor.serializers.unreadable = "%1$s"
              pekko.actor.serialization-bindings { "%1$s" = unreadable }
              """
                  .formatted(Unreadable.class.getName())));

  /** An event that says itself what follows from it. */
  private interface Order extends Consumer<Outbox<Object>> {}

  /** A command that is its own serializer, which only writes. */
  public static final class Unreadable extends SerializerWithStringManifest {
    @Override
    public int identifier() {
      return 4711;
    }

    @Override
    public String manifest(Object command) {
      return "unreadable";
    }

    @Override
    public byte[] toBinary(Object command) {
      return new byte[0];
    }

    @Override
    public Object fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
      throw new NotSerializableException(manifest);
    }
  }

  private final DurableEffectsTestKit<Object, Order, String> kit =
      DurableEffectsTestKit.create(
          ACTORS.system(),
          DurableEffects.ofEvents(TYPE, Order.class, String.class)
              .on(Order.class, (state, order, out) -> order.accept(out)),
          "anna",
          START);

  @AfterAll
  static void stop() {
    ACTORS.shutdownTestKit();
  }

  private void persist(Order event) {
    kit.persist("", event);
  }

  @Test
  void sends_wait_in_their_order_until_those_of_a_receiver_are_taken() {
    persist(out -> out.send(TYPE, "ben", "from " + out.entityId()));
    persist(out -> out.send(TYPE, "a-b", "second"));
    persist(out -> out.send(TYPE, "ben", "third"));

    assertThat(kit.takeSends(EntityTypeKey.create(Object.class, "Other"), "ben")).isEmpty();
    assertThat(kit.takeSends(TYPE, "ben")).containsExactly("from anna", "third");
    assertThat(kit.sends()).containsExactly(new Send("Clerk", "a-b", "second"));
  }

  @Test
  void a_timer_fires_once_and_not_early_unless_it_is_cancelled_or_replaced() {
    persist(out -> out.schedule("late", HOUR, "replaced"));
    persist(out -> out.schedule("late", HOUR.multipliedBy(2), "late"));
    persist(out -> out.scheduleAt("early", START.plus(HOUR), "early"));
    persist(out -> out.schedule("never", HOUR, "cancelled"));
    persist(out -> out.cancel("never"));

    assertThat(kit.timers()).extracting(Timer::name).containsExactly("early", "late");
    assertThat(kit.timePasses(HOUR.minusMillis(1))).isEmpty();
    assertThat(kit.timePasses(Duration.ofMillis(1))).containsExactly("early");
    assertThat(kit.timePasses(Duration.ofDays(1))).containsExactly("late");
    assertThat(kit.timers()).isEmpty();
  }

  @Test
  void timers_whose_times_have_passed_fire_in_their_order_and_the_time_does_not_go_back() {
    persist(out -> {
      out.scheduleAt("close", START.minusSeconds(5), "close");
      out.scheduleAt("open", START.minusSeconds(10), "open");
    });
    persist(out -> out.schedule("serve", Duration.ofSeconds(-7), "serve"));
    persist(out -> out.scheduleAt("build", Instant.MIN, "build"));

    assertThat(kit.timePasses(Duration.ZERO, command -> assertThat(kit.now()).isEqualTo(START)))
        .containsExactly("build", "open", "serve", "close");
  }

  @Test
  void the_command_of_a_timer_schedules_and_cancels_from_its_own_due_time() {
    persist(out -> out.schedule("tick", HOUR, "tick"));
    persist(out -> out.schedule("alarm", Duration.ofMinutes(90), "alarm"));

    List<Object> fired =
        kit.timePasses(
            Duration.ofMinutes(210),
            tick -> {
              persist(out -> out.cancel("alarm"));
              persist(out -> out.schedule("tick", HOUR, tick));
            });

    assertThat(fired).containsExactly("tick", "tick", "tick");
    assertThat(kit.now()).isEqualTo("2030-01-01T03:30:00Z");
    assertThat(kit.timers())
        .containsExactly(new Timer<>("tick", START.plus(HOUR.multipliedBy(4)), "tick"));
  }

  @Test
  void time_neither_goes_back_nor_stands_still_for_ever() {
    Order again = out -> out.schedule("again", Duration.ZERO, "again");
    persist(again);

    assertThatIllegalArgumentException().isThrownBy(() -> kit.timePasses(HOUR.negated()));
    assertThatIllegalStateException()
        .isThrownBy(() -> kit.timePasses(HOUR, command -> persist(again)))
        .withMessageContaining("give timers a delay");
  }

  @Test
  void each_event_of_a_write_comes_with_the_state_after_it() {
    DurableEffectsTestKit<Object, Long, Long> sums =
        DurableEffectsTestKit.create(
            ACTORS.system(),
            DurableEffects.ofEvents(TYPE, Long.class, Long.class)
                .on(Long.class, (sum, added, out) -> out.send(TYPE, "ben", sum)),
            "anna");

    sums.persistAll(100L, List.of(1L, 2L), Long::sum);

    assertThat(sums.takeSends(TYPE, "ben")).containsExactly(101L, 103L);
  }

  @Test
  void a_write_that_could_not_be_stored_or_read_back_is_refused_whole() {
    Order good = out -> out.send(TYPE, "ben", "good");

    assertRefused("cannot be serialized", List.of(good, out -> out.send(TYPE, "ben", this)));
    assertRefused(
        "cannot be deserialized", List.of(good, out -> out.schedule("t", HOUR, new Unreadable())));
    assertRefused("at most 65536", List.of(good, out -> out.send(TYPE, "ben", new byte[1 << 16])));
    assertRefused("timer name is empty", List.of(good, out -> out.cancel("")));
    assertRefused("more than 1000", Collections.nCopies(1_001, good));
  }

  private void assertRefused(String why, List<Order> events) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> kit.persistAll("", events, (state, event) -> state))
        .withMessageContaining(why);
    assertThat(kit.sends()).isEmpty();
  }

  @Test
  void a_durable_state_is_tested_with_its_commands_also_from_scala() {
    FiniteDuration hour = FiniteDuration.create(1, TimeUnit.HOURS);
    DurableEffectsTestKit<Object, Object, Long> counter =
        DurableEffectsTestKit.create(
            ACTORS.system(),
            DurableEffects.ofState(TYPE.asScala(), Long.class)
                .on(String.class, (count, to, out) -> out.send(TYPE.asScala(), to, count))
                .on(String.class, (count, to, out) -> out.schedule(to, hour, "again")),
            "anna");

    counter.persist(7L, "ben");

    assertThat(counter.takeSends(TYPE.asScala(), "ben")).containsExactly(7L);
    assertThat(counter.timePasses(HOUR)).containsExactly("again");
  }

  @Test
  void calls_wait_until_they_end_and_share_their_names_with_timers() {
    DurableCall<Object, String> call = DurableCall.of("charge", Object.class, String.class);
    var calls =
        DurableEffectsTestKit.create(
            ACTORS.system(),
            DurableEffects.ofEvents(TYPE, Order.class, String.class)
                .on(Order.class, (state, order, out) -> order.accept(out))
                .onResult(
                    call, (request, result) -> result, (request, why) -> why.message() + why.key()),
            "anna");
    calls.persist("", out -> List.of("a", "b", "c").forEach(it -> out.call(it, call, it)));
    var cancelled = calls.calls(call).get(0);

    calls.persist("", out -> out.cancel("a"));
    calls.persist("", out -> out.schedule("b", HOUR, "ring"));
    calls.persist("", out -> out.giveUp("c"));

    assertThat(calls.timers()).hasSize(1);
    assertThat(calls.calls()).singleElement().matches(DurableEffectsTestKit.Call::isGivenUp);
    var last = calls.calls(call).get(0);
    assertThat(calls.fail(last, AskFailure.Effect.UNKNOWN, "given up"))
        .hasValue("given up" + last.key());
    assertThatThrownBy(() -> calls.complete(cancelled, "paid")).hasMessageContaining("no more");
    assertThatThrownBy(() -> calls.persist("", out -> out.call(call, new byte[70_000])))
        .hasMessageContainingAll("of the call charge takes", "less in one request");
    assertThatThrownBy(() -> calls.persist("", out -> out.call(call, new Object())))
        .hasMessageContaining("of the call charge cannot be serialized");
    assertThat(calls.calls()).isEmpty();
  }

  @Test
  void the_write_of_a_timer_must_name_its_calls_of_one_kind() {
    DurableCall<String, Void> call = DurableCall.of("mail", String.class, Void.class);
    var calls =
        DurableEffectsTestKit.create(
            ACTORS.system(),
            DurableEffects.ofEvents(TYPE, Order.class, String.class)
                .on(Order.class, (state, order, out) -> order.accept(out)),
            "anna");
    Order twice = out -> List.of("a", "b").forEach(it -> out.call(call, it));
    calls.persist("", out -> out.schedule("renew", HOUR, "ring"));

    assertThatThrownBy(() -> calls.timePasses(HOUR, _ -> calls.persist("", twice)))
        .hasMessageContaining("several calls mail without a name");

    calls.persist("", twice);
    assertThat(calls.calls()).hasSize(2);
  }
}

package io.troupe.sharding.internal.entity.once;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.persistence.internal.tracing.Trace;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.entity.routing.EntityMessage;
import io.troupe.sharding.internal.entity.routing.Keyed;
import io.troupe.sharding.internal.entity.routing.KeyedAnswer;
import io.troupe.sharding.internal.entity.routing.RegionMessage.Origin;
import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import io.troupe.sharding.internal.proto.entity.KeyOutcome;
import io.troupe.sharding.internal.proto.entity.Keying;
import io.troupe.sharding.internal.proto.rows.CommandKey;
import io.troupe.sharding.internal.proto.rows.KeyState;
import io.troupe.sharding.internal.proto.rows.Receipt;
import io.troupe.sharding.internal.proto.rows.Rows;
import io.troupe.sharding.internal.proto.rows.TimerChange;
import io.troupe.sharding.internal.proto.rows.TimerKey;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class TicketsTest {
  private static final ActorTestKit KIT = ActorTestKit.create();
  private static final Origin ORIGIN = new Origin("type", 0, new NodeId("n"), 1);
  private static final KeyState USED = KeyState.newBuilder().setIsUsed(true).build();

  private final AtomicLong clock = new AtomicLong();
  private final List<String> resends = new ArrayList<>();
  private final Tickets tickets = new Tickets(clock::get, 3, resends::add);

  private static ToHost command(CommandKey.Builder key) {
    Keying keying =
        Keying.newBuilder().setKey(key).setTimeoutMillis(1_000).setIsFirst(true).build();
    return new ToHost(
        ORIGIN,
        1,
        new EntityMessage("a", new Keyed(keying, "m"), 0, 0, null, null, false, null, Trace.NONE));
  }

  private static ToHost command(String key) {
    return command(CommandKey.newBuilder().setGiven(key));
  }

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  @Test
  void a_reminder_gets_a_stored_reply_but_is_not_told_that_there_is_none() {
    TestProbe<Object> asker = KIT.createTestProbe();
    Keyed reminder = new Keyed(Keying.newBuilder().setIsReminder(true).build(), "m");
    ToHost sent =
        new ToHost(
            ORIGIN,
            1,
            new EntityMessage(
                "a",
                reminder,
                0,
                0,
                Adapter.toClassic(asker.ref()),
                null,
                false,
                null,
                Trace.NONE));
    Receipt replied = Receipt.newBuilder().setReply(Serialized.getDefaultInstance()).build();

    for (Receipt receipt : List.of(Receipt.getDefaultInstance(), replied)) {
      tickets.admit(sent);
      tickets.lookedUp(sent, USED.toBuilder().setReceipt(receipt).build());
    }

    asker.expectMessage(KeyedAnswer.handled(replied));
  }

  private KeyedEnvelope deliver(ToHost sent) {
    assertThat(tickets.admit(sent)).isTrue();
    return (KeyedEnvelope) tickets.deliver(sent).orElseThrow();
  }

  @Test
  void a_commit_that_the_entity_sees_as_a_failure_is_looked_up_before_later_commands_run() {
    ToHost first = command("1");
    ToHost second = command("2");
    KeyedEnvelope failing = deliver(first);
    KeyedEnvelope behind = deliver(second);
    failing.take();
    failing.beginWrite();

    failing.writeFailed("timeout");

    assertThat(behind.take()).isFalse();
    assertThat(resends).containsExactly("a");
    assertThat(tickets.toLookUp(tickets.resend("a"))).containsExactly(first, second);
    tickets.lookedUp(first, USED);
    assertThat(tickets.deliver(first)).isEmpty();
    assertThat(behind.take()).isFalse();
    assertThat(((KeyedEnvelope) tickets.deliver(second).orElseThrow()).take()).isTrue();
  }

  @Test
  void an_ask_hears_of_no_effect_only_if_no_try_has_reached_the_handler() {
    assertThat(answerAfter(envelope -> envelope.fail("unreadable")).isUnseen()).isTrue();

    KeyedAnswer afterStash =
        answerAfter(envelope -> {
          envelope.ticket.seenByHandler();
          envelope.stash(new StashedTimers(0));
          tickets.failAll("a", "unfit");
        });
    assertThat(afterStash).isEqualTo(KeyedAnswer.failed("unfit"));
  }

  @Test
  void a_command_that_throws_after_a_write_that_may_be_stored_has_an_unknown_outcome() {
    KeyedAnswer answer =
        answerAfter(first -> {
          first.beginWrite();
          first.writeFailed("timeout");
          KeyedEnvelope second =
              (KeyedEnvelope) tickets.deliver(tickets.resend("a").get(0)).orElseThrow();
          second.take();
          second.threw(new IllegalStateException("already paid"));
        });

    assertThat(answer.outcome().getKind()).isEqualTo(KeyOutcome.Kind.INTERRUPTED);
  }

  private KeyedAnswer answerAfter(Consumer<KeyedEnvelope> handling) {
    TestProbe<KeyedAnswer> asker = KIT.createTestProbe();
    Object keyed = command("1").message().content();
    ActorRef replyTo = Adapter.toClassic(asker.ref());
    KeyedEnvelope envelope =
        deliver(
            new ToHost(
                ORIGIN,
                1,
                new EntityMessage("a", keyed, 0, 0, replyTo, null, false, null, Trace.NONE)));
    envelope.take();
    handling.accept(envelope);
    return asker.receiveMessage();
  }

  @Test
  void a_host_remembers_only_so_many_commands_that_throw_and_not_for_ever() {
    Tickets roomy = new Tickets(clock::get, 1_000, resends::add);
    for (int number = 1; number <= HostTrials.MAX_OF_ENTITY + 1; number++) {
      ToHost sent = send(number, true);
      roomy.admit(sent);
      KeyedEnvelope envelope = (KeyedEnvelope) roomy.deliver(sent).orElseThrow();
      envelope.take();
      envelope.threw(new IllegalStateException());
    }
    ToHost remembered = send(1, false);
    ToHost beyond = send(HostTrials.MAX_OF_ENTITY + 1, false);
    List.of(remembered, beyond).forEach(roomy::admit);
    assertThat(Stream.of(remembered, beyond).filter(roomy::isWaiting)).containsExactly(beyond);
    assertThat(roomy.endangersMessages("a")).isTrue();

    clock.set(Duration.ofMinutes(2).toNanos());

    assertThat(roomy.endangersMessages("a")).isFalse();
    roomy.expire();
    assertThat(roomy.isEmpty()).isTrue();
  }

  @Test
  void the_failed_receipt_of_one_command_leaves_the_write_of_the_next_alone() {
    KeyedEnvelope failing = deliver(command("1"));
    KeyedEnvelope next = deliver(command("2"));
    failing.take();
    failing.beginWrite();
    next.take();

    failing.writeFailed("timeout");

    assertThat(tickets.resend("a")).hasSize(1);
    assertThat(next.beginWrite()).isTrue();
  }

  @Test
  void the_write_of_an_actor_that_has_stopped_does_not_begin_beside_its_repeat() {
    KeyedEnvelope envelope = deliver(command("1"));
    envelope.take();

    tickets.stopped("a");

    assertThat(tickets.resend("a")).hasSize(1);
    assertThat(envelope.beginWrite()).isFalse();
  }

  @Test
  void a_write_that_changes_a_timer_voids_that_timer_only() {
    KeyedEnvelope changed =
        deliver(command(CommandKey.newBuilder().setTimer(TimerKey.newBuilder().setName("t"))));
    KeyedEnvelope other =
        deliver(command(CommandKey.newBuilder().setTimer(TimerKey.newBuilder().setName("u"))));

    tickets.voidTimers("a", List.of(TimerChange.newBuilder().setName("t").build()));

    assertThat(changed.take()).isFalse();
    assertThat(other.take()).isTrue();
  }

  @Test
  void an_entity_gets_a_flood_of_timers_in_parts_and_asks_pass_them() {
    Tickets roomy = new Tickets(clock::get, 1_000, resends::add);
    List<ToHost> timers =
        IntStream.range(0, 100)
            .mapToObj(i ->
                command(CommandKey.newBuilder().setTimer(TimerKey.newBuilder().setName("t" + i))))
            .toList();
    List<ToHost> admitted = new ArrayList<>(timers.stream().filter(roomy::admit).toList());
    assertThat(admitted).hasSize(Arrivals.MAX_ADMITTED);
    assertThat(roomy.admit(command("ask"))).isTrue();

    for (int done = 0; done < admitted.size(); done++) {
      roomy.lookedUp(admitted.get(done), USED);
      resends.forEach(entity -> admitted.addAll(roomy.admitMore(entity)));
      resends.clear();
      assertThat(admitted.size() - done - 1).isLessThanOrEqualTo(Arrivals.MAX_ADMITTED);
    }

    assertThat(admitted).isEqualTo(timers);
  }

  @Test
  void a_ticket_refuses_a_stage_that_cannot_follow() {
    Ticket ticket = deliver(command("1")).ticket;

    assertThatThrownBy(() -> ticket.moveTo(Ticket.Stage.STORED))
        .hasMessageContaining("from DELIVERED to STORED");
  }

  private static ToHost send(long number, boolean isFirst) {
    Keying.Builder keying = Keying.newBuilder().setTimeoutMillis(1_000).setIsFirst(isFirst);
    keying.getKeyBuilder().getSendBuilder().setNumber(number);
    return new ToHost(
        ORIGIN,
        1,
        new EntityMessage(
            "a", new Keyed(keying.build(), "m"), 0, 0, null, null, false, null, Trace.NONE));
  }

  private boolean isLookedUp(ToHost sent) {
    tickets.admit(sent);
    boolean is = tickets.needsLookUp(sent);
    tickets.dropped(sent);
    return is;
  }

  @Test
  void a_first_attempt_is_looked_up_only_if_another_may_have_overtaken_it() {
    assertThat(isLookedUp(send(1, true))).as("at a new host").isTrue();
    clock.set(Duration.ofSeconds(2).toNanos());

    assertThat(isLookedUp(send(2, true))).isFalse();
    assertThat(isLookedUp(send(3, false))).isTrue();
    assertThat(isLookedUp(send(3, true))).isTrue();
  }

  @Test
  void a_send_passes_the_horizon_only_on_the_word_of_its_shard() {
    List<ToHost> sends = List.of(send(1, false), send(2, false), send(3, false));
    sends.forEach(tickets::admit);

    tickets.lookedUp(sends.get(0), KeyState.newBuilder().setMayHaveExpired(true).build());
    tickets.lookedUp(sends.get(1), KeyState.getDefaultInstance());
    tickets.lookedUp(sends.get(2), KeyState.newBuilder().setMayHaveExpired(false).build());

    assertThat(sends.stream().flatMap(it -> tickets.deliver(it).stream()))
        .extracting(it -> {
          Rows.Builder rows = Rows.newBuilder();
          ((KeyedEnvelope) it).ticket.addKeyTo(rows);
          return rows.getSeen().getPassed();
        })
        .containsExactly(0L, Long.MAX_VALUE);
  }

  @Test
  void stashed_timers_keep_their_order_while_their_entity_stops_again_and_again() {
    List<ToHost> timers =
        Stream.of("t", "u")
            .map(name ->
                command(CommandKey.newBuilder().setTimer(TimerKey.newBuilder().setName(name))))
            .toList();
    timers.forEach(tickets::admit);
    List<ToHost> next = timers;
    for (int stops = 0; stops <= EntityTickets.MAX_FRUITLESS_STOPS; stops++) {
      assertThat(next).isEqualTo(timers);
      for (ToHost timer : next) {
        KeyedEnvelope envelope = (KeyedEnvelope) tickets.deliver(timer).orElseThrow();
        envelope.take();
        envelope.stash(new StashedTimers(0));
      }
      clock.addAndGet(Duration.ofSeconds(2).toNanos());
      tickets.stopped("a");
      next = tickets.resend("a");
    }
    assertThat(next).isEmpty();

    assertThat(tickets.admit(timers.get(1))).isFalse();

    assertThat(resends).containsExactly("a");
    assertThat(tickets.resend("a")).isEqualTo(timers);
  }

  @Test
  void a_stashed_command_outlives_its_ask() {
    KeyedEnvelope envelope = deliver(command("1"));
    envelope.take();
    envelope.stash(new StashedTimers(0));

    clock.set(Duration.ofMinutes(30).toNanos());
    tickets.expire();

    assertThat(envelope.take()).isTrue();
  }

  @Test
  void timers_take_only_a_part_of_a_stash_and_of_their_host() {
    assertThat(stashedOf100Timers(50, 1_000)).isEqualTo(Arrivals.MAX_ADMITTED);
    assertThat(stashedOf100Timers(240, 1_000)).isEqualTo(60);
    assertThat(stashedOf100Timers(4_096, 400)).isEqualTo(50);
  }

  private int stashedOf100Timers(int stashCapacity, int maxCommands) {
    Tickets roomy = new Tickets(clock::get, maxCommands, resends::add);
    StashedTimers timers = new StashedTimers(stashCapacity);
    int stashed = 0;
    for (int i = 0; i < 100; i++) {
      ToHost timer =
          command(CommandKey.newBuilder().setTimer(TimerKey.newBuilder().setName("t" + i)));
      assertThat(roomy.admit(timer)).isTrue();
      KeyedEnvelope envelope = (KeyedEnvelope) roomy.deliver(timer).orElseThrow();
      envelope.take();
      stashed += envelope.stash(timers) ? 1 : 0;
    }
    return stashed;
  }

  @Test
  void tickets_are_bounded_and_a_repeat_takes_the_place_of_a_command_that_was_lost() {
    KeyedEnvelope lost = deliver(command("1"));
    EntityMessage other = command("1").message();
    ActorRef asker = Adapter.toClassic(KIT.system().ignoreRef());
    ToHost repeat =
        new ToHost(
            ORIGIN,
            1,
            new EntityMessage("a", other.content(), 1, 0, asker, null, false, null, Trace.NONE));
    assertThat(tickets.admit(repeat)).isFalse();
    deliver(command("2"));
    assertThat(tickets.admit(command("3"))).isFalse();

    clock.set(Duration.ofSeconds(2).toNanos());

    assertThat(tickets.expire()).containsExactly(repeat);
    assertThat(tickets.isEmpty()).isTrue();
    assertThat(lost.take()).isFalse();
  }
}

package io.troupe.sharding.internal.entity.routing;

import static io.troupe.sharding.internal.entity.routing.RegionMessage.NO_HOST;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.internal.tracing.Trace;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.AskInterruptedException;
import io.troupe.sharding.internal.base.pekko.OpenAsks;
import io.troupe.sharding.internal.entity.routing.RegionMessage.HostFound;
import io.troupe.sharding.internal.entity.routing.RegionMessage.Origin;
import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import io.troupe.sharding.internal.proto.entity.Keying;
import io.troupe.sharding.internal.proto.rows.CommandKey;
import io.troupe.sharding.internal.proto.rows.SendKey;
import io.troupe.sharding.internal.proto.rows.TimerKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The messages of one node reach an entity in order, whatever its hosts do (I31). */
class RouteTest {
  private static final ActorTestKit KIT = ActorTestKit.create();
  private static final NodeId OLD = new NodeId("old");
  private static final NodeId NEXT = new NodeId("next");
  private static final Duration LONGEST = Duration.ofSeconds(30);
  private static final int MAX_HELD = Route.MAX_AT_ONCE + 5;

  private final Map<NodeId, Origin> questions = new HashMap<>();
  private final Map<NodeId, List<ToHost>> got =
      Map.of(OLD, new ArrayList<>(), NEXT, new ArrayList<>());
  private final Set<NodeId> reachable = new HashSet<>(got.keySet());
  private final AtomicLong clock = new AtomicLong();
  private final List<EntityMessage> dropped = new ArrayList<>();
  private final Backlog backlog =
      new Backlog(
          new DroppedMessages("type", (message, reason) -> dropped.add(message)),
          MAX_HELD,
          LONGEST,
          true,
          clock::get);
  private final Route route =
      new Route(
          new Route.Setup(
              "type",
              new NodeId("self"),
              this::post,
              reachable::contains,
              new AtomicLong()::incrementAndGet,
              backlog),
          0);
  private long lastNumber;

  /** Each text is a message to the entity that is named before its dash. */
  @BeforeEach
  void sendToOldHost() {
    route.leaderIs(Optional.of(OLD));
    send("a-1", "a-2", "b-1");
    answer(OLD, 1);
  }

  @Test
  void returned_messages_go_to_the_next_host_before_newer_ones() {
    route.leaderIs(Optional.of(NEXT));
    send("a-3");
    giveBack("a-2", "a-1");
    assertThat(questions).doesNotContainKey(NEXT);

    answer(OLD, NO_HOST);
    answer(NEXT, 2);

    assertThat(gotBy(NEXT)).containsExactly("a-1", "a-2", "a-3");
    assertThat(backlog.isEmpty()).isTrue();
  }

  @Test
  void a_message_waits_for_the_next_leader_once_the_old_one_cannot_be_reached() {
    reachable.remove(OLD);
    send("a-3");
    route.retry();
    route.leaderIs(Optional.of(NEXT));
    answer(NEXT, 2);

    assertThat(gotBy(OLD)).doesNotContain("a-3");
    assertThat(gotBy(NEXT)).containsExactly("a-3");
  }

  @Test
  void it_goes_to_the_same_host_if_that_can_be_reached_again() {
    reachable.remove(OLD);
    send("a-3");
    reachable.add(OLD);
    send("a-4");

    assertThat(gotBy(OLD)).endsWith("a-3", "a-4");
  }

  @Test
  void the_route_waits_for_a_host_that_does_not_know_of_the_next_leader() {
    route.leaderIs(Optional.of(NEXT));
    send("a-3");

    answer(OLD, 1);

    assertThat(questions).doesNotContainKey(NEXT);
    assertThat(gotBy(OLD)).doesNotContain("a-3");
  }

  @Test
  void an_answer_to_a_question_from_before_the_last_message_does_not_count() {
    Origin earlier = question(OLD);
    route.leaderIs(Optional.of(NEXT));
    send("a-3");

    route.onHostFound(new HostFound(earlier, NO_HOST, true, Optional.empty()));

    assertThat(questions).doesNotContainKey(NEXT);
  }

  @Test
  void a_node_that_goes_on_leading_gets_the_returned_messages_for_its_next_host() {
    giveBack("a-2");
    send("a-3");

    answer(OLD, 2);

    assertThat(sentTo(OLD))
        .filteredOn(sent -> sent.host() == 2)
        .map(sent -> sent.message().content())
        .containsExactly("a-2", "a-3");
  }

  @Test
  void a_message_that_a_silent_node_returns_is_dropped_only_if_it_was_overtaken() {
    failOver();

    giveBack("b-1", "a-1", "a-2");

    assertThat(gotBy(NEXT)).containsExactly("a-3", "b-1");
  }

  @Test
  void the_entities_that_are_remembered_for_a_silent_node_are_bounded() {
    failOver();
    IntStream.range(0, Route.MAX_ENTITIES).forEach(entity -> send(entity + "-1"));

    giveBack("a-1", "b-1");

    assertThat(gotBy(NEXT)).doesNotContain("a-1", "b-1");
  }

  @Test
  void a_message_that_comes_back_after_its_time_is_dropped() {
    failOver();
    clock.set(LONGEST.toNanos() + 1);

    giveBack("b-1");

    assertThat(gotBy(NEXT)).containsExactly("a-3");
  }

  @Test
  void a_reachable_node_that_never_answers_is_given_up() {
    route.leaderIs(Optional.of(NEXT));
    send("a-3");
    IntStream.range(1, Route.MAX_RETRIES).forEach(i -> route.retry());
    assertThat(questions).doesNotContainKey(NEXT);

    route.retry();
    answer(NEXT, 2);

    assertThat(gotBy(NEXT)).containsExactly("a-3");
  }

  @Test
  void held_messages_are_bounded_and_go_out_in_parts() {
    route.leaderIs(Optional.of(NEXT));
    IntStream.rangeClosed(0, MAX_HELD).forEach(i -> send("c-" + i));

    answer(OLD, NO_HOST);
    answer(NEXT, 2);
    send("c-last");
    assertThat(gotBy(NEXT)).hasSize(Route.MAX_AT_ONCE);

    answer(NEXT, 2);
    assertThat(gotBy(NEXT)).hasSize(MAX_HELD + 1).startsWith("c-0").endsWith("c-last");
  }

  @Test
  void a_question_that_was_lost_is_repeated() {
    giveBack("a-2");
    Origin lost = questions.remove(OLD);

    route.retry();

    assertThat(question(OLD)).isEqualTo(lost);
  }

  @Test
  void a_route_that_checks_its_host_is_busy_until_the_answer() {
    route.checkHost();
    assertThat(route.isBusy()).isTrue();

    answer(OLD, 1);
    assertThat(route.isBusy()).isFalse();
  }

  @Test
  void a_check_of_the_host_is_repeated_if_news_of_the_leader_has_ended_it() {
    route.checkHost();
    route.leaderIs(Optional.of(OLD));
    route.checkHost();

    assertThat(route.isBusy()).isTrue();
  }

  @Test
  void the_route_follows_the_leader_that_the_last_one_names_while_that_is_reachable() {
    giveBack("a-2");
    route.onHostFound(new HostFound(question(OLD), NO_HOST, true, Optional.of(NEXT)));
    answer(NEXT, 2);

    reachable.remove(NEXT);
    send("a-3");
    answer(OLD, 3);

    assertThat(gotBy(NEXT)).containsExactly("a-2");
    assertThat(gotBy(OLD)).endsWith("a-3");
  }

  @Test
  void a_node_that_knows_no_leader_goes_on_with_the_one_that_its_host_names() {
    route.leaderIs(Optional.empty());
    send("a-3");

    route.onHostFound(new HostFound(question(OLD), 1, true, Optional.of(OLD)));

    assertThat(gotBy(OLD)).endsWith("a-3");
  }

  @Test
  void the_route_catches_up_while_more_messages_come() {
    giveBack("a-2");
    IntStream.range(0, Route.MAX_AT_ONCE).forEach(i -> send("c-" + i));
    answer(OLD, 2);
    IntStream.range(0, Route.MAX_AT_ONCE).forEach(i -> send("d-" + i));

    answer(OLD, 2);

    assertThat(route.isBusy()).isFalse();
  }

  @Test
  void a_plain_ask_fails_only_when_its_node_is_unreachable_and_another_leads() {
    OpenAsks.Made made = OpenAsks.in(KIT.system());
    route.send(
        new EntityMessage("a", "ask", ++lastNumber, 0, null, null, false, made.ask(), Trace.NONE));

    reachable.remove(OLD);
    route.leaderIs(Optional.empty());
    route.checkAnswers(0);
    assertThat(made.ask().isOver()).as("without another leader").isFalse();
    reachable.add(OLD);
    route.leaderIs(Optional.of(NEXT));
    route.checkAnswers(0);
    assertThat(made.ask().isOver()).as("with a node that is only slow").isFalse();
    reachable.remove(OLD);
    route.checkAnswers(0);

    assertThat(made.answer())
        .failsWithin(LONGEST)
        .withThrowableThat()
        .withCauseInstanceOf(AskInterruptedException.class);
    assertThat(gotBy(NEXT)).isEmpty();
  }

  @Test
  void asks_with_keys_go_to_the_next_host_once_and_in_order_however_long_they_are_held() {
    sendKeyed("k-1");
    sendKeyed("k-2");
    route.onReturned(sentTo(OLD).get(sentTo(OLD).size() - 1).returned());
    reachable.remove(OLD);
    route.leaderIs(Optional.empty());
    clock.addAndGet(2 * LONGEST.toNanos());
    sendKeyed("k-3");

    route.leaderIs(Optional.of(NEXT));
    answer(NEXT, 2);
    route.onReturned(sentTo(OLD).get(sentTo(OLD).size() - 2).returned());

    assertThat(sentTo(NEXT))
        .map(sent -> sent.message().message())
        .containsExactly("k-1", "k-2", "k-3");
    assertThat(gotBy(NEXT))
        .map(it -> ((Keyed) it).keying().getIsFirst())
        .containsExactly(false, false, true);
  }

  @Test
  void an_ask_with_a_key_finds_the_next_host_on_the_same_node_without_a_further_message() {
    sendKeyed("k-1");

    route.checkAnswers(Duration.ofMillis(1_500).toNanos());
    answer(OLD, 2);

    assertThat(sentTo(OLD)).filteredOn(sent -> sent.host() == 2).hasSize(1);
  }

  @Test
  void the_same_host_is_reminded_of_an_ask_with_a_key_ever_more_rarely() {
    sendKeyed("k-1");

    for (int second = 1; second <= 10; second++) {
      route.checkAnswers(Duration.ofSeconds(second).toNanos());
      answer(OLD, 1);
    }

    assertThat(gotBy(OLD))
        .filteredOn(Keyed.class::isInstance)
        .map(it -> ((Keyed) it).keying().getIsReminder())
        .containsExactly(false, true, true, true);
  }

  @Test
  void a_held_ask_that_times_out_is_published_as_dropped_but_no_send_or_timer_is() {
    route.leaderIs(Optional.empty());
    sendKeyed("ask");
    sendKeyed("send", CommandKey.newBuilder().setSend(SendKey.getDefaultInstance()));
    sendKeyed("timer", CommandKey.newBuilder().setTimer(TimerKey.getDefaultInstance()));

    clock.addAndGet(Duration.ofHours(1).toNanos());
    route.retry();

    assertThat(backlog.size()).isZero();
    assertThat(dropped).map(it -> ((Keyed) it.content()).command()).containsExactly("ask");
  }

  @Test
  void a_timer_that_finds_the_region_full_is_logged_but_not_published() {
    route.leaderIs(Optional.empty());
    for (int i = 0; i <= MAX_HELD; i++) {
      sendKeyed("timer", CommandKey.newBuilder().setTimer(TimerKey.getDefaultInstance()));
    }
    clock.addAndGet(Duration.ofHours(1).toNanos());
    route.retry();

    assertThat(dropped).isEmpty();
    assertThat(backlog.isEmpty()).as("nothing is left to log").isFalse();
    backlog.report();
    assertThat(backlog.isEmpty()).isTrue();
  }

  private void sendKeyed(String text) {
    sendKeyed(text, CommandKey.newBuilder().setGiven(text));
  }

  private void sendKeyed(String text, CommandKey.Builder key) {
    Keyed keyed =
        new Keyed(
            Keying.newBuilder().setKey(key).setIsFirst(true).setTimeoutMillis(300_000).build(),
            text);
    route.send(
        new EntityMessage(
            "k",
            keyed,
            ++lastNumber,
            clock.get(),
            Adapter.toClassic(KIT.system().ignoreRef()),
            null,
            false,
            OpenAsks.in(KIT.system()).ask(),
            Trace.NONE));
  }

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  private void failOver() {
    reachable.remove(OLD);
    route.leaderIs(Optional.of(NEXT));
    send("a-3");
    answer(NEXT, 2);
  }

  private void post(NodeId node, RegionMessage message) {
    if (message instanceof ToHost sent) {
      sentTo(node).add(sent);
    } else {
      questions.put(node, message.origin());
    }
  }

  private void send(String... texts) {
    for (String text : texts) {
      route.send(
          new EntityMessage(
              text.substring(0, text.indexOf('-')),
              text,
              ++lastNumber,
              clock.get(),
              null,
              null,
              false,
              null,
              Trace.NONE));
    }
  }

  private void answer(NodeId node, long host) {
    route.onHostFound(new HostFound(question(node), host, true, Optional.empty()));
  }

  private void giveBack(String... texts) {
    for (String text : texts) {
      route.onReturned(sentTo(OLD).get(gotBy(OLD).indexOf(text)).returned());
    }
  }

  private Origin question(NodeId node) {
    return Objects.requireNonNull(questions.get(node), "the node was not asked");
  }

  private List<ToHost> sentTo(NodeId node) {
    return Objects.requireNonNull(got.get(node));
  }

  private List<Object> gotBy(NodeId node) {
    return sentTo(node).stream().map(sent -> sent.message().content()).toList();
  }
}

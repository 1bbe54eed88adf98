package io.troupe.sharding.internal.entity.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.LeaderConfirmation;
import io.troupe.persistence.internal.tracing.Trace;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.entity.routing.EntityMessage;
import io.troupe.sharding.internal.entity.routing.RegionMessage.Origin;
import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The test plays the host, its clock and its replica. */
class ConfirmationRoundsTest implements ConfirmationRounds.Host, HostTasks {
  private final Queue<CompletableFuture<LeaderConfirmation>> answers = new ArrayDeque<>();
  private final List<String> asked = new ArrayList<>();
  private final List<Object> delivered = new ArrayList<>();
  private long now;
  private final EntityLease lease =
      new EntityLease(
          new EntityLease.Setup("entities", true, () -> now, CompletableFuture::new, task -> {}));
  private final ConfirmationRounds rounds = new ConfirmationRounds(this, lease, 9, () -> now, this);

  @Test
  void a_message_under_the_lease_waits_only_for_earlier_ones_to_its_own_entity() {
    lease.extend(new LeaderConfirmation(true, 10));
    rounds.add(message("a", "first"), true);
    rounds.add(message("b", "second"), true);

    assertThat(rounds.letsPass("a")).isFalse();
    assertThat(rounds.letsPass("b")).isFalse();
    assertThat(rounds.letsPass("c")).isTrue();

    rounds.add(message("b", "third"), false);
    answers.remove().complete(new LeaderConfirmation(true, 10));
    assertThat(rounds.letsPass("a")).isTrue();
    answers.remove().complete(new LeaderConfirmation(true, 10));

    assertThat(asked).containsExactly("quorum", "quorum");
    assertThat(delivered).containsExactly("first", "second", "third");
  }

  @Test
  void after_the_end_of_the_lease_nothing_passes_until_the_replica_gives_a_new_one() {
    lease.extend(new LeaderConfirmation(true, 10));
    now = 10;
    assertThat(rounds.letsPass("a")).isFalse();

    rounds.add(message("a", "late"), false);
    answers.remove().complete(LeaderConfirmation.NO);
    assertThat(delivered).isEmpty();
    answers.remove().complete(new LeaderConfirmation(true, 20));

    assertThat(asked).containsExactly("lease", "lease");
    assertThat(delivered).containsExactly("late");
  }

  @ParameterizedTest
  @CsvSource({"7, 7, {n=7}", "7, 8, quorum", "7, 0, quorum", "0, 7, quorum"})
  void a_round_relies_on_support_only_if_each_message_has_brought_it(
      long first, long second, String question) {
    rounds.add(message("a", "alone").withSupport(6), true);
    rounds.add(message("a", "first").withSupport(first), true);
    rounds.add(message("b", "under the lease"), false);
    rounds.add(message("b", "second").withSupport(second), true);
    rounds.add(message("c", "third").withSupport(first), true);
    answers.remove().complete(new LeaderConfirmation(true, 10));

    assertThat(asked).containsExactly("{n=6}", question);
  }

  @Test
  void messages_that_go_to_their_entity_again_take_a_round_with_a_quorum() {
    rounds.add(message("a", "new").withSupport(7), true);
    rounds.addFirst(List.of(message("a", "again").withSupport(7)));
    answers.remove().complete(new LeaderConfirmation(true, 10));

    assertThat(asked).containsExactly("{n=7}", "quorum");
    assertThat(delivered).isEmpty();
  }

  private static ToHost message(String entityId, String content) {
    return new ToHost(
        new Origin("type", 0, new NodeId("n"), 1),
        1,
        new EntityMessage(entityId, content, 0, 0, null, null, false, null, Trace.NONE));
  }

  @Override
  public CompletionStage<LeaderConfirmation> confirm(
      List<ToHost> messages, boolean byQuorum, Map<NodeId, Long> brought) {
    asked.add(!brought.isEmpty() ? brought.toString() : byQuorum ? "quorum" : "lease");
    CompletableFuture<LeaderConfirmation> answer = new CompletableFuture<>();
    answers.add(answer);
    return answer;
  }

  @Override
  public void deliver(List<ToHost> messages, long waitedNanos) {
    messages.forEach(sent -> delivered.add(sent.message().content()));
  }

  @Override
  public <T> void whenDone(CompletionStage<T> request, Consumer<Optional<T>> next) {
    request.thenAccept(result -> next.accept(Optional.of(result)));
  }

  @Override
  public void retry(Runnable task) {
    task.run();
  }

  @Override
  public void schedule(Object key, Duration delay, Runnable task) {
    throw new UnsupportedOperationException();
  }
}

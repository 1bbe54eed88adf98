package io.troupe.actors.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.actors.internal.cycle.CyclePool;
import io.troupe.actors.internal.cycle.Step;
import io.troupe.actors.internal.wire.Envelope;
import io.troupe.actors.internal.wire.SharedRound;
import io.troupe.protocols.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The test stands for the gateway's actor, and notes the work that is done in the turns. */
class GatewayTurnsTest implements GatewayTurns.Work {
  private static final String FLUSH = "flush";
  private static final GatewayCommand COMMAND = new GatewayCommand.Seek();

  private final GatewayTurns turns = new GatewayTurns();
  private final Queue<Object> mailbox = new ConcurrentLinkedQueue<>();
  private final List<Object> done = new CopyOnWriteArrayList<>();
  private final CyclePool consensus = pool();
  private final CyclePool other = pool();
  private volatile Runnable inFlush = () -> {};
  private boolean knowsSender = true;

  private static CyclePool pool() {
    return new CyclePool(new CyclePool.Settings(1, Long.MAX_VALUE, Long.MAX_VALUE), Thread::new);
  }

  private static void inCycle(CyclePool pool, Runnable task) {
    Semaphore ended = new Semaphore(0);
    pool.execute(() -> {
      CyclePool.at(Step.WAKE, ended::release);
      task.run();
    });
    ended.acquireUninterruptibly();
  }

  private static Envelope envelope(long round) {
    return new Envelope(
        new NodeId("a"),
        1,
        new NodeId("b"),
        List.of(),
        Optional.empty(),
        3,
        new SharedRound(round, 0, 0));
  }

  @Override
  public void handle(Object message) {
    done.add(message);
  }

  @Override
  public boolean receiveDirect(Envelope envelope) {
    return knowsSender && done.add(envelope);
  }

  @Override
  public void flush() {
    inFlush.run();
    done.add(FLUSH);
  }

  private void runActor() {
    while (!mailbox.isEmpty()) {
      turns.onMessage(mailbox.remove());
    }
  }

  @BeforeEach
  void start() {
    inCycle(consensus, () -> turns.start(this, mailbox::add));
    done.clear();
  }

  @AfterEach
  void end() {
    consensus.shutdown();
    other.shutdown();
  }

  @Test
  void items_pass_without_a_message_and_those_of_a_cycle_share_a_flush() {
    inCycle(consensus, () -> List.of(COMMAND, COMMAND).forEach(turns::tell));
    turns.receiveDirect(envelope(1));

    assertThat(done).containsExactly(COMMAND, COMMAND, FLUSH, envelope(1));
    assertThat(mailbox).isEmpty();
  }

  @Test
  void another_dispatcher_leaves_the_flush_to_the_actor() {
    inCycle(other, () -> turns.tell(COMMAND));
    assertThat(done).isEmpty();

    runActor();
    assertThat(done).containsExactly(COMMAND, FLUSH);
  }

  @Test
  void an_envelope_overtakes_no_command() {
    turns.tell(COMMAND);
    turns.receiveDirect(envelope(1));
    runActor();

    assertThat(done).containsExactly(COMMAND, FLUSH, envelope(1));
  }

  @Test
  void an_envelope_overtakes_none_that_waits_for_the_hello_of_its_sender() {
    knowsSender = false;
    turns.receiveDirect(envelope(1));
    knowsSender = true;
    turns.receiveDirect(envelope(2));
    runActor();
    turns.receiveDirect(envelope(3));

    assertThat(done).containsExactly(envelope(1), envelope(2), envelope(3));
  }

  @Test
  void the_thread_of_the_connections_does_not_wait_for_a_turn() {
    inFlush = () -> inCycle(other, () -> turns.receiveDirect(envelope(1)));
    turns.tell(COMMAND);
    runActor();

    assertThat(done).containsExactly(COMMAND, FLUSH, envelope(1));
  }

  @Test
  void a_failure_outside_the_actor_stops_the_actor_and_then_nothing_passes() {
    inFlush =
        () -> {
          throw new IllegalStateException("broken");
        };
    inCycle(consensus, () -> turns.tell(COMMAND));
    assertThatThrownBy(this::runActor).hasMessage("broken");

    turns.stop();
    turns.tell(COMMAND);
    turns.receiveDirect(envelope(1));
    assertThat(done).containsExactly(COMMAND);
    assertThat(mailbox).isEmpty();
  }
}

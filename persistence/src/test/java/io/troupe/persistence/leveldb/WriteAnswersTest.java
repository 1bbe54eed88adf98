package io.troupe.persistence.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.internal.pekko.WriteRequest;
import java.time.Duration;
import java.util.AbstractList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.dispatch.Futures;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.NonPersistentRepr;
import org.apache.pekko.persistence.PersistentEnvelope;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Promise;
import scala.jdk.javaapi.CollectionConverters;

class WriteAnswersTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final ActorSystem SYSTEM = ActorSystem.create("WriteAnswersTest");

  private final TestKit writer = new TestKit(SYSTEM);
  private final Promise<Boolean> commit = Futures.promise();

  @AfterAll
  static void end() {
    TestKit.shutdownActorSystem(SYSTEM);
  }

  private static WriteAnswers answers(Duration timeout) {
    return new WriteAnswers(SYSTEM.scheduler(), ExecutionContext.parasitic$.MODULE$, timeout);
  }

  private void add(WriteAnswers answers) {
    answers.add(request(List.of()), List.of(), commit.future());
  }

  private WriteRequest request(List<PersistentEnvelope> envelopes) {
    var all = CollectionConverters.asScala(envelopes).toList();
    Object message = new JournalProtocol.WriteMessages(all, writer.getRef(), 1);
    return WriteRequest.of(message, ActorRef.noSender()).orElseThrow();
  }

  /** Returns one write's outcome. Whoever reads it first lets a thread get as far as it can. */
  private static List<Optional<Exception>> storedWhile(Thread other) {
    return new AbstractList<Optional<Exception>>() {
      @Override
      public Optional<Exception> get(int index) {
        other.start();
        while (other.isAlive() && other.getState() != Thread.State.BLOCKED) {
          Thread.onSpinWait();
        }
        return Optional.empty();
      }

      @Override
      public int size() {
        return 1;
      }
    };
  }

  @Test
  void the_answer_to_an_actors_next_request_does_not_overtake_the_rest_of_an_answer() {
    ActorRef actor = writer.getRef();
    PersistentRepr event = PersistentRepr.apply("event", 1, "id", "", false, actor, "writer");
    AtomicWrite write = AtomicWrite.apply(CollectionConverters.asScala(List.of(event)).toList());
    WriteRequest next = request(List.of(new NonPersistentRepr("deferred", actor)));

    request(List.of(write)).succeed(storedWhile(new Thread(() -> next.succeed(List.of()))));

    assertThat(writer.receiveN(4, PATIENCE))
        .containsExactly(
            JournalProtocol.WriteMessagesSuccessful$.MODULE$,
            new JournalProtocol.WriteMessageSuccess(event, 1),
            JournalProtocol.WriteMessagesSuccessful$.MODULE$,
            new JournalProtocol.LoopMessageSuccess("deferred", 1));
  }

  @Test
  void all_writes_of_a_commit_are_answered_when_it_ends_also_one_that_comes_late() {
    WriteAnswers answers = answers(Duration.ofHours(1));
    add(answers);
    add(answers);
    assertThat(writer.msgAvailable()).isFalse();

    commit.success(true);
    add(answers);

    assertThat(writer.receiveN(3, PATIENCE))
        .containsOnly(JournalProtocol.WriteMessagesSuccessful$.MODULE$);
  }

  @Test
  void a_write_to_a_disk_that_hangs_fails_and_gets_no_second_answer() {
    add(answers(Duration.ofMillis(1)));

    assertThat(writer.expectMsgClass(PATIENCE, JournalProtocol.WriteMessagesFailed.class).cause())
        .isInstanceOf(TimeoutException.class)
        .hasMessageContaining("circuit-breaker.call-timeout");
    commit.success(true);
    assertThat(writer.msgAvailable()).isFalse();
  }
}

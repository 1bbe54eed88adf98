package io.troupe.actors.internal.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.LoggingTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DeadLetterActorTest {
  private final ActorTestKit kit = ActorTestKit.create();

  private record Question(CompletableFuture<String> answer) implements Awaited {
    @Override
    public void giveUp(String why) {
      answer.complete(why);
    }
  }

  @AfterEach
  void end() {
    kit.shutdownTestKit();
  }

  /** Else a message that somebody forgot to handle would be lost in silence. */
  @Test
  void a_message_that_an_actor_does_not_handle_is_logged_and_answered() {
    kit.spawn(DeadLetterActor.create("/system/troupe/"));
    awaitSubscription();
    ActorRef<Question> forgetful =
        kit.spawn(Behaviors.receiveMessage(any -> Behaviors.unhandled()), "forgetful");
    Question question = new Question(new CompletableFuture<>());

    LoggingTestKit.error("forgetful does not handle Question")
        .expect(
            kit.system(),
            () -> {
              forgetful.tell(question);
              return null;
            });

    assertThat(question.answer().orTimeout(1, TimeUnit.MINUTES).join())
        .contains("does not handle it");
  }

  /** Asks another actor until somebody answers for it. */
  private void awaitSubscription() {
    ActorRef<Question> other =
        kit.spawn(Behaviors.receiveMessage(any -> Behaviors.unhandled()), "other");
    Question question = new Question(new CompletableFuture<>());
    kit.createTestProbe()
        .awaitAssert(() -> {
          other.tell(question);
          return assertThat(question.answer()).isDone();
        });
  }
}

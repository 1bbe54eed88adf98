package io.troupe.management.internal.routes;

import io.troupe.actors.spi.Stages;
import io.troupe.management.internal.server.Timeouts;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.spi.NodeNotes;
import io.troupe.sharding.spi.RunningEntities;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.jspecify.annotations.Nullable;

/**
 * Asks the node of a running entity for its state as a text, and answers such questions.
 * Thread-safe.
 */
public final class PresentStates {
  static final Topic<Question> QUESTIONS = new Topic<>("state-question-1", Question.class);
  static final Topic<Answer> ANSWERS = new Topic<>("state-answer-1", Answer.class);

  private static final Duration ENTITY_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration NODE_TIMEOUT = Duration.ofSeconds(5);
  private static final int MAX_ANSWERING = 16;

  record Question(long number, String type, String id) {}

  /** Has neither a state nor a failure if no such event-sourced entity runs. */
  record Answer(long number, @Nullable State state, @Nullable String failure) {}

  /** A state in memory. The last four fields are those of a {@link PayloadView}. */
  record State(
      long sequenceNr,
      @Nullable String type,
      @Nullable String text,
      boolean truncated,
      @Nullable String problem) {
    static State of(@Nullable Object value, long sequenceNr) {
      if (value == null) {
        return new State(sequenceNr, null, "null", false, null);
      }
      PayloadView it = PayloadView.of(0, "", 0, () -> value);
      return new State(sequenceNr, it.type(), it.text(), it.truncated(), it.problem());
    }
  }

  private final ActorSystem<?> system;
  private final Semaphore answering = new Semaphore(MAX_ANSWERING);

  private final OpenQuestions<Answer> questions;

  private @Nullable NodeNotes notes;

  public PresentStates(ActorSystem<?> system) {
    this.system = system;
    this.questions = new OpenQuestions<>(system);
  }

  /** Begins to answer, unless it has begun. Call it only when the store runs. */
  public void listen() {
    notes();
  }

  private synchronized NodeNotes notes() {
    if (notes == null) {
      notes = new NodeNotes(system);
      QUESTIONS.listen(notes, this::answer);
      ANSWERS.listen(notes, (node, answer) -> questions.onAnswer(answer.number(), answer));
    }
    return notes;
  }

  /** Asks a node. The result never fails. */
  CompletionStage<Answer> ask(NodeId node, String type, String id) {
    String notSent = "the node is unreachable. Ask that node itself";
    return questions
        .ask(
            NODE_TIMEOUT,
            number ->
                notes()
                    .send(node, QUESTIONS.name(), QUESTIONS.encode(new Question(number, type, id))))
        .thenApply(answer -> answer.orElseGet(() -> failed(0, notSent)))
        .exceptionally(
            late -> failed(0, "the node does not answer. See that it has troupe-management"));
  }

  private void answer(NodeId asker, Question question) {
    long number = question.number();
    if (!answering.tryAcquire()) {
      send(asker, failed(number, "too many entities are being looked into. Ask again"));
      return;
    }
    CompletionStage<Optional<State>> read =
        CompletableFuture.completedStage(question)
            .thenComposeAsync(
                it -> RunningEntities.state(system, it.type(), it.id(), State::of),
                system.dispatchers().lookup(DispatcherSelector.blocking()));
    CompletionStage<Answer> answer =
        Timeouts.within(
                system,
                ENTITY_TIMEOUT,
                read.handle((state, failure) ->
                    failure == null
                        ? new Answer(number, state.orElse(null), null)
                        : failed(number, Stages.causeOf(failure).toString())))
            .exceptionally(late -> failed(number, "the entity is busy. Ask again"));
    answer.thenAccept(it -> {
      answering.release();
      send(asker, it);
    });
  }

  private void send(NodeId asker, Answer answer) {
    notes().send(asker, ANSWERS.name(), ANSWERS.encode(answer));
  }

  private static Answer failed(long number, String why) {
    return new Answer(number, null, why);
  }
}

package io.troupe.sharding.history;

import io.troupe.sharding.history.Message.Answer;
import io.troupe.testkit.multijvm.Waiting;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * Asks entities one thing after another. It often stays with an entity: who reads what he has just
 * written sees soonest that another copy of the entity answers.
 */
final class EntityClient {
  private static final int PAUSE_MILLIS_MAX = 60;

  /** Some wait until a node is back, and learn what became of their writes. */
  static final Duration LONG = Duration.ofSeconds(10);

  private static final Duration SHORT = Duration.ofSeconds(1);

  private final Questions questions;
  private final Random random;
  private final boolean isPatient;
  private long process;
  private int entity;
  private Optional<String> seen = Optional.empty();

  EntityClient(Questions questions, Random random, boolean isPatient) {
    this.isPatient = isPatient;
    this.questions = questions;
    this.random = random;
    this.process = questions.newProcess();
  }

  /** Reads and writes entities until then. */
  void work(BooleanSupplier isOver) {
    while (!isOver.getAsBoolean()) {
      if (random.nextBoolean()) {
        entity = random.nextInt(Questions.ENTITIES);
        seen = Optional.empty();
      }
      Duration timeout = random.nextBoolean() && !isPatient ? SHORT : LONG;
      int dice = random.nextInt(10);
      if (dice < 6) {
        await(questions.get(process, entity, timeout));
      } else if (dice < 8 || seen.isEmpty()) {
        await(questions.put(process, entity, timeout));
      } else {
        await(questions.cas(process, entity, seen.get(), timeout));
      }
      Waiting.pause(Duration.ofMillis(random.nextInt(PAUSE_MILLIS_MAX)).toNanos());
    }
  }

  /** Reads an entity until it answers. */
  void read(int wanted) {
    while (!await(questions.get(process, wanted, SHORT))) {
      Waiting.pause(Duration.ofMillis(PAUSE_MILLIS_MAX).toNanos());
    }
  }

  private boolean await(CompletableFuture<Optional<Answer>> question) {
    Optional<Answer> answer = question.join();
    seen = answer.flatMap(each -> each.held().value());
    if (answer.isEmpty()) {
      process = questions.newProcess();
    }
    return answer.isPresent();
  }
}

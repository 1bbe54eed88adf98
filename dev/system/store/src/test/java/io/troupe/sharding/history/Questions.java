package io.troupe.sharding.history;

import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.history.Message.Answer;
import io.troupe.sharding.history.Message.Cas;
import io.troupe.sharding.history.Message.Command;
import io.troupe.sharding.history.Message.Get;
import io.troupe.sharding.history.Message.Put;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.japi.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Asks entities, and writes down every question and answer. The answer is empty if there is none in
 * time: then anything may have happened, or may yet. Thread-safe.
 */
final class Questions {
  static final int ENTITIES = 100;

  private final ReplicatedSharding sharding;
  private final Notebook notebook;
  private final String life;
  private final @Nullable FailedAsks failedWithKey;
  private final AtomicLong numbers = new AtomicLong();

  /**
   * @param life a name that no other start of a node has
   * @param failedWithKey if given, all asks have a key and the long timeout, and this takes those
   *     that fail
   */
  Questions(
      ReplicatedSharding sharding,
      Notebook notebook,
      String life,
      @Nullable FailedAsks failedWithKey) {
    this.failedWithKey = failedWithKey;
    this.sharding = sharding;
    this.notebook = notebook;
    this.life = life;
  }

  /** Returns a number for somebody who asks one question at a time. */
  long newProcess() {
    return numbers.incrementAndGet();
  }

  CompletableFuture<Optional<Answer>> get(long process, int entity, Duration timeout) {
    return ask(
        process,
        entity,
        "get " + name(entity),
        Get::new,
        answer -> answer.held().value().map(value -> "value " + value).orElse("value"),
        timeout);
  }

  /** Puts a value that was never put before. */
  CompletableFuture<Optional<Answer>> put(long process, int entity, Duration timeout) {
    String value = newValue();
    return ask(
        process,
        entity,
        "put " + name(entity) + " " + value,
        to -> new Put(value, to),
        answer -> "done",
        timeout);
  }

  /** Puts a value that was never put before, in the place of {@code expected}. */
  CompletableFuture<Optional<Answer>> cas(
      long process, int entity, String expected, Duration timeout) {
    String value = newValue();
    return ask(
        process,
        entity,
        "cas " + name(entity) + " " + expected + " " + value,
        to -> new Cas(expected, value, to),
        answer -> "swapped " + answer.isDone(),
        timeout);
  }

  private String newValue() {
    return life + "-" + numbers.incrementAndGet();
  }

  static String name(int entity) {
    return "entity-" + entity;
  }

  /** Half of the keys are automatic. */
  private EntityRef<Command> referenceTo(String entity) {
    if (failedWithKey == null) {
      return sharding.entityRefFor(RegisterEntity.TYPE, entity);
    }
    return ThreadLocalRandom.current().nextBoolean()
        ? sharding.entityRefOnce(RegisterEntity.TYPE, entity)
        : sharding.entityRefOnce(RegisterEntity.TYPE, entity, newValue());
  }

  private interface Wording {
    String of(Answer answer);
  }

  private CompletableFuture<Optional<Answer>> ask(
      long process,
      int entity,
      String words,
      Function<ActorRef<Answer>, Command> question,
      Wording wording,
      Duration timeout) {
    notebook.invoke(process, words);
    long askedNanos = System.nanoTime();
    return referenceTo(name(entity))
        .ask(question, failedWithKey == null ? timeout : EntityClient.LONG)
        .toCompletableFuture()
        .handle((answer, failure) -> {
          if (failure != null) {
            Optional.ofNullable(failedWithKey).ifPresent(it -> it.add(true, askedNanos, failure));
            return Optional.empty();
          }
          notebook.returned(process, wording.of(answer), answer);
          return Optional.of(answer);
        });
  }
}

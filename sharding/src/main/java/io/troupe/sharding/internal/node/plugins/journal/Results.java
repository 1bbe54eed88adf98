package io.troupe.sharding.internal.node.plugins.journal;

import io.troupe.actors.spi.Stages;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.internal.tracing.Trace;
import io.troupe.sharding.internal.proto.store.Reply;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.Done;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;

/** Turns the store's answers into what Pekko's plugins return. */
public final class Results {
  private Results() {}

  /**
   * Returns that a command was carried out.
   *
   * @throws JournalException.NotContiguous if the command was refused
   */
  public static Done done(Reply reply) {
    if (reply.hasRefused()) {
      throw refusal(reply);
    }
    return Done.getInstance();
  }

  /** Returns the failure of a command that was refused. */
  static JournalException refusal(Reply refused) {
    return new JournalException.NotContiguous(refused.getRefused().getMessage());
  }

  /**
   * Returns the number of the newest event.
   *
   * @throws JournalException.NotContiguous if the command was refused
   */
  public static long newest(Reply reply) {
    done(reply);
    return reply.getDone().getNewest();
  }

  /** Returns what a stage has failed with. */
  public static Throwable causeOf(Throwable failure) {
    return Stages.causeOf(failure);
  }

  /**
   * Returns a stage that fails with the cause itself, not with a {@link CompletionException}. It
   * completes in the caller's trace.
   */
  public static <T> CompletionStage<T> unwrapped(CompletionStage<T> stage) {
    return unwrapped(stage, Runnable::run);
  }

  /** Does the same, and completes it on an executor. */
  public static <T> CompletionStage<T> unwrapped(CompletionStage<T> stage, Executor executor) {
    CompletableFuture<T> result = new CompletableFuture<>();
    Trace trace = Trace.current();
    stage.whenCompleteAsync(
        (value, failure) -> {
          Trace.Scope scope = trace.enter();
          try {
            if (failure == null) {
              result.complete(value);
            } else {
              result.completeExceptionally(causeOf(failure));
            }
          } finally {
            scope.close();
          }
        },
        executor);
    return result;
  }

  /** Returns a future that fails with the cause itself. */
  public static <T> Future<T> toScala(CompletionStage<T> stage) {
    return FutureConverters.asScala(unwrapped(stage));
  }

  /** Does the same, and drops the value. */
  @SuppressWarnings("NullAway") // Void has no other value
  public static Future<Void> toScalaVoid(CompletionStage<?> stage) {
    return toScala(stage.thenApply(done -> (Void) null));
  }
}

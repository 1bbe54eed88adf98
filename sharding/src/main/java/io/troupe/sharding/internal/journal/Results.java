package io.troupe.sharding.internal.journal;

import io.troupe.persistence.JournalException;
import io.troupe.sharding.internal.proto.store.Reply;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;

/** Turns the store's answers into what Pekko's plugins return. */
public final class Results {
  private Results() {}

  /**
   * @throws JournalException.NotContiguous if the command was refused
   */
  static Done done(Reply reply) {
    if (reply.hasRefused()) {
      throw new JournalException.NotContiguous(reply.getRefused().getMessage());
    }
    return Done.getInstance();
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
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }

  @SuppressWarnings("NullAway") // Void has no other value
  public static Future<Void> nothing(CompletionStage<?> stage) {
    return FutureConverters.asScala(stage)
        .map(done -> (Void) null, ExecutionContext.parasitic$.MODULE$);
  }
}

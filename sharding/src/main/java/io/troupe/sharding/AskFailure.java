package io.troupe.sharding;

import io.troupe.sharding.internal.base.pekko.RepliedErrors;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.apache.pekko.pattern.StatusReply;

/**
 * The meaning of any failure of an ask to an entity, with a key or without: whether the command has
 * taken effect, and whether it may be repeated.
 *
 * <p>It describes this one ask. An earlier ask for the same request may have taken effect, so a
 * repeat must always keep its key.
 */
public record AskFailure(Effect effect, Repeat repeat) {

  /** Says whether the entity has persisted something for the command. */
  public enum Effect {
    /** No command handler has got the command, and none will. */
    NO,

    /** The command, or a later message that does its work, may have persisted something. */
    UNKNOWN,

    /** The command's write is stored. */
    YES
  }

  /** Says whether to ask again. */
  public enum Repeat {
    /** The command was not handled. Ask again, with the same key if the ask had one. */
    SAFE,

    /** A repeat may count twice, unless this ask had a key of yours and the repeat has that key. */
    ONLY_WITH_SAME_KEY,

    /**
     * The entity has handled the command, or another one with its key. A repeat with that key fails
     * in the same way, and any other repeat is a new command.
     */
    NEVER
  }

  public AskFailure {
    Objects.requireNonNull(effect, "effect");
    Objects.requireNonNull(repeat, "repeat");
  }

  /**
   * Returns the meaning of a failure. One that Troupe does not know counts as a timeout does.
   *
   * @param failure of the ask itself, also inside a {@link CompletionException} or an {@link
   *     ExecutionException}. Other causes are not read, as they may come from other asks
   */
  public static AskFailure of(Throwable failure) {
    Throwable cause = Objects.requireNonNull(failure, "failure").getCause();
    return switch (failure) {
      case CompletionException _, ExecutionException _ when cause != null -> of(cause);
      case KeyReusedException _, StatusReply.ErrorMessage _ ->
          new AskFailure(Effect.UNKNOWN, Repeat.NEVER);
      case Throwable _ when RepliedErrors.includes(failure) ->
          new AskFailure(Effect.UNKNOWN, Repeat.NEVER);
      case AskRefusedException _ -> new AskFailure(Effect.NO, Repeat.SAFE);
      case CommandFailedException failed when !failed.mayHaveReachedHandler() ->
          new AskFailure(Effect.NO, Repeat.SAFE);
      case AlreadyHandledException handled ->
          new AskFailure(handled.hasPersisted() ? Effect.YES : Effect.UNKNOWN, Repeat.NEVER);
      default -> new AskFailure(Effect.UNKNOWN, Repeat.ONLY_WITH_SAME_KEY);
    };
  }
}

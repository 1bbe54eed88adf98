package io.troupe.actors.internal.paxos.register;

import static java.util.Objects.requireNonNull;

import io.troupe.actors.Codec;
import io.troupe.actors.Outcome;
import io.troupe.actors.RegisterOutcome;
import io.troupe.actors.RegisterOutcome.Reason;
import io.troupe.actors.RegisterSpec;
import io.troupe.actors.ReplicatedRegister;
import io.troupe.actors.internal.common.Awaited;
import io.troupe.actors.internal.common.Caller;
import io.troupe.actors.internal.common.Callers;
import io.troupe.actors.internal.common.Replies;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.paxos.register.Change;
import io.troupe.protocols.paxos.register.ChangeOutcome;
import io.troupe.protocols.paxos.register.RegisterKey;
import io.troupe.protocols.paxos.register.RegisterState;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorRef;

/** Replicated registers as their users see them: admits or refuses on the caller's thread. */
public final class RegisterHandle<S> implements ReplicatedRegister<S> {
  private final RegisterSpec<S> spec;
  private final Callers<Awaited, RegisterOutcome<S>> callers;

  public RegisterHandle(RegisterSpec<S> spec, Callers<Awaited, RegisterOutcome<S>> callers) {
    this.spec = spec;
    this.callers = callers;
  }

  @Override
  public GroupId id() {
    return spec.id();
  }

  @Override
  public CompletionStage<RegisterOutcome<S>> change(String key, UnaryOperator<Optional<S>> f) {
    CompletableFuture<RegisterOutcome<S>> result = new CompletableFuture<>();
    change(key, f, result::complete);
    return result;
  }

  @Override
  public <T> void change(
      String key,
      UnaryOperator<Optional<S>> f,
      ActorRef<T> replyTo,
      Function<? super RegisterOutcome<S>, ? extends T> adapt) {
    change(key, f, Replies.to(replyTo, adapt));
  }

  private void change(String key, UnaryOperator<Optional<S>> f, Consumer<RegisterOutcome<S>> done) {
    RegisterKey name = new RegisterKey(requireNonNull(key, "key"));
    Change change = new Encoding<>(spec.values(), requireNonNull(f, "f"));
    callers
        .admit(2 * key.length(), done)
        .map(caller -> new RegisterProposerActor.Apply(name, change, waiting(caller)))
        .ifPresent(callers::tell);
  }

  @Override
  public CompletionStage<Void> failure() {
    return callers.failure();
  }

  /** A change of values as one of bytes. What its result equals keeps its bytes. */
  private record Encoding<S>(Codec<S> codec, UnaryOperator<Optional<S>> f) implements Change {
    @Override
    public RegisterState apply(RegisterState state) {
      Optional<S> before = decode(codec, state);
      Optional<S> after = f.apply(before);
      if (after.equals(before)) {
        return state;
      }
      return after
          .map(value -> RegisterState.of(Bytes.wrap(codec.encode(value))))
          .orElse(RegisterState.EMPTY);
    }
  }

  private static <S> Optional<S> decode(Codec<S> codec, RegisterState state) {
    return state.value().map(bytes -> codec.decode(bytes.asReadOnlyBuffer()));
  }

  /** Makes the outcomes that no proposer makes. */
  public static final class Outcomes<S> implements Callers.Outcomes<RegisterOutcome<S>> {
    @Override
    public RegisterOutcome<S> rejected(Outcome.Reason reason, String message) {
      boolean isOverload = reason == Outcome.Reason.OVERLOADED;
      return new RegisterOutcome.Rejected<>(
          isOverload ? Reason.OVERLOADED : Reason.STOPPED, message);
    }

    @Override
    public RegisterOutcome<S> unknown(String message) {
      return new RegisterOutcome.Unknown<>(message);
    }
  }

  private RegisterProposerActor.Waiting waiting(Caller<RegisterOutcome<S>> caller) {
    return new RegisterProposerActor.Waiting() {
      @Override
      public void finished(ChangeOutcome outcome) {
        caller.answer(() -> decoded(outcome));
      }

      @Override
      public void neverTried(String why) {
        caller.rejected(Outcome.Reason.STOPPED, why);
      }
    };
  }

  private RegisterOutcome<S> decoded(ChangeOutcome outcome) {
    return switch (outcome) {
      case ChangeOutcome.Committed(var before, var after) ->
          new RegisterOutcome.Committed<>(
              decode(spec.values(), before), decode(spec.values(), after));
      case ChangeOutcome.Rejected(var reason, var message) ->
          new RegisterOutcome.Rejected<>(reason(reason), message);
      case ChangeOutcome.Unknown(var message) -> new RegisterOutcome.Unknown<>(message);
    };
  }

  private static Reason reason(ChangeOutcome.Reason reason) {
    return switch (reason) {
      case OVERLOADED -> Reason.OVERLOADED;
      case TOO_LARGE -> Reason.TOO_LARGE;
      case FULL -> Reason.FULL;
      case FAILED -> Reason.FAILED;
      case TIMED_OUT -> Reason.TIMED_OUT;
      case EXHAUSTED -> Reason.STOPPED;
    };
  }
}

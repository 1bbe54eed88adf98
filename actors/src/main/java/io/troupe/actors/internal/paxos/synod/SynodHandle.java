package io.troupe.actors.internal.paxos.synod;

import static java.util.Objects.requireNonNull;

import io.troupe.actors.Decision;
import io.troupe.actors.Outcome.Reason;
import io.troupe.actors.Synod;
import io.troupe.actors.SynodSpec;
import io.troupe.actors.internal.common.Awaited;
import io.troupe.actors.internal.common.Caller;
import io.troupe.actors.internal.common.Callers;
import io.troupe.actors.internal.common.Replies;
import io.troupe.actors.spi.Surroundings;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.GroupId;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A decision as its users see it: encodes on the caller's thread, admits or refuses. */
public final class SynodHandle<V> implements Synod<V> {
  private static final Logger LOG = LoggerFactory.getLogger(SynodHandle.class);

  private final SynodSpec<V> spec;
  private final Surroundings surroundings;
  private final Callers<Awaited, Decision<V>> callers;
  private final CompletableFuture<V> learned = new CompletableFuture<>();

  public SynodHandle(
      SynodSpec<V> spec, Callers<Awaited, Decision<V>> callers, Surroundings surroundings) {
    this.spec = spec;
    this.callers = callers;
    this.surroundings = surroundings;
  }

  @Override
  public GroupId id() {
    return spec.id();
  }

  @Override
  public CompletionStage<Decision<V>> propose(V value) {
    CompletableFuture<Decision<V>> result = new CompletableFuture<>();
    propose(value, result::complete);
    return result;
  }

  @Override
  public <T> void propose(
      V value, ActorRef<T> replyTo, Function<? super Decision<V>, ? extends T> adapt) {
    propose(value, Replies.to(replyTo, adapt));
  }

  private void propose(V value, Consumer<Decision<V>> done) {
    Bytes encoded = Bytes.wrap(spec.values().encode(requireNonNull(value, "value")));
    callers
        .admit(encoded, done)
        .map(caller -> new ProposerActor.Propose(encoded, waiting(caller), surroundings.nanoTime()))
        .ifPresent(callers::tell);
  }

  @Override
  public CompletionStage<V> learned() {
    return learned.copy();
  }

  @Override
  public CompletionStage<Void> failure() {
    return callers.failure();
  }

  /** This node has learned what is chosen. */
  public void learned(Bytes value) {
    try {
      learned.complete(decode(value));
    } catch (OutOfMemoryError memory) {
      throw memory;
    } catch (RuntimeException | Error malformed) {
      LOG.error("synod {}: what is chosen cannot be decoded", id(), malformed);
      learned.completeExceptionally(malformed);
    }
  }

  private V decode(Bytes value) {
    return spec.values().decode(value.asReadOnlyBuffer());
  }

  /** Makes the decisions that no proposer makes. */
  public static final class Outcomes<V> implements Callers.Outcomes<Decision<V>> {
    @Override
    public Decision<V> rejected(Reason reason, String message) {
      return new Decision.Rejected<>(reason, message);
    }

    @Override
    public Decision<V> unknown(String message) {
      return new Decision.Unknown<>(message);
    }
  }

  private ProposerActor.Waiting waiting(Caller<Decision<V>> caller) {
    return new ProposerActor.Waiting() {
      @Override
      public void chosen(Bytes value) {
        caller.answer(() -> new Decision.Chosen<>(decode(value)));
      }

      @Override
      public void neverProposed(String why) {
        caller.rejected(Reason.STOPPED, why);
      }

      @Override
      public void unknown(String why) {
        caller.unknown(why);
      }
    };
  }
}

package io.troupe.sharding.internal.entity.once;

import io.troupe.persistence.Printable;
import io.troupe.sharding.AlreadyHandledException;
import io.troupe.sharding.AskInterruptedException;
import io.troupe.sharding.CommandFailedException;
import io.troupe.sharding.KeyReusedException;
import io.troupe.sharding.internal.common.NodeRun;
import io.troupe.sharding.internal.common.RowLimits;
import io.troupe.sharding.internal.common.Serializers;
import io.troupe.sharding.internal.common.ShardingDispatcher;
import io.troupe.sharding.internal.entity.routing.Keyed;
import io.troupe.sharding.internal.entity.routing.KeyedAnswer;
import io.troupe.sharding.internal.pekko.LimitedEntityRef;
import io.troupe.sharding.internal.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.proto.entity.KeyOutcome;
import io.troupe.sharding.internal.proto.entity.Keying;
import io.troupe.sharding.internal.proto.rows.CommandKey;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.concurrent.Future$;
import scala.concurrent.Promise;
import scala.concurrent.Promise$;
import troupe.shaded.protobuf.UnsafeByteOperations;

/** Gives the asks of this node their keys, and reads the answers of hosts. Thread-safe. */
public final class AskKeys {
  /** Half of the time for which a receipt is kept, so that the last repeat still finds it. */
  public static final Duration MAX_TIMEOUT = RowLimits.SHORT_RETENTION.dividedBy(2);

  private final NodeRun run;
  private final PayloadCodec codec;
  private final Serializers serializers;
  private final ExecutionContext usersCode;
  private final boolean isAlone;

  public AskKeys(ActorSystem<?> system, NodeRun run) {
    this.run = run;
    this.codec = new PayloadCodec(system.classicSystem());
    this.serializers = new Serializers(system);
    this.usersCode = system.dispatchers().lookup(ShardingDispatcher.USERS_CODE);
    this.isAlone = system.address().hasLocalScope();
  }

  /**
   * Returns the keys of a reference.
   *
   * @param key the caller's; without it, each ask gets a key of its own
   * @throws IllegalArgumentException if the key or the id cannot be stored
   */
  public LimitedEntityRef.Keys of(String type, String entityId, Optional<String> key) {
    RowNames.persistenceId(type, entityId);
    return new OfReference(this, type, key.map(it -> RowNames.require("key", it)));
  }

  private Keyed keyed(Optional<String> key, Object command, long timeoutNanos) {
    if (timeoutNanos > MAX_TIMEOUT.toNanos()) {
      throw new IllegalArgumentException(
          ("an ask with a key has a timeout of %d s: use at most %d s, and repeat the ask with a"
                  + " key of your own to wait longer")
              .formatted(TimeUnit.NANOSECONDS.toSeconds(timeoutNanos), MAX_TIMEOUT.toSeconds()));
    } else if (!isAlone && !serializers.hasOneFor(command.getClass())) {
      throw new CommandFailedException(
          ("the command %s has no serializer: bind its class to one in"
                  + " pekko.actor.serialization-bindings")
              .formatted(command.getClass().getName()));
    }
    Keying.Builder keying =
        Keying.newBuilder().setTimeoutMillis(TimeUnit.NANOSECONDS.toMillis(timeoutNanos) + 1);
    if (key.isPresent()) {
      keying
          .setKey(CommandKey.newBuilder().setGiven(key.get()))
          .setFingerprint(Fingerprints.of(command));
    } else {
      byte[] fresh = ByteBuffer.allocate(16).putLong(run.id()).putLong(run.newRequest()).array();
      keying
          .setKey(CommandKey.newBuilder().setAutomatic(UnsafeByteOperations.unsafeWrap(fresh)))
          .setIsFirst(true);
    }
    return new Keyed(keying.build(), command);
  }

  private void complete(Promise<Object> reply, KeyOutcome outcome, String type) {
    try {
      reply.success(replyIn(outcome, type));
    } catch (Exception failure) {
      reply.failure(failure);
    }
  }

  private Object replyIn(KeyOutcome outcome, String type) throws Exception {
    String entity = "an entity of type " + Printable.of(type);
    if (outcome.hasReply()) {
      return codec.deserialize(outcome.getReply());
    }
    throw switch (outcome.getKind()) {
      case HANDLED ->
          new AlreadyHandledException(
              ("%s has handled the command with this key, and has persisted %s. Its reply was not"
                      + " stored: give it with thenReply or reply, give its class a serializer, and"
                      + " keep it below %d bytes")
                  .formatted(
                      entity,
                      outcome.getHasPersisted() ? "its effect" : "nothing",
                      RowLimits.MAX_OBJECT_BYTES),
              outcome.getHasPersisted());
      case KEY_REUSED ->
          new KeyReusedException(
              entity
                  + " has got another command with this key: use a new key for a new command, and"
                  + " the same values, ids included, in each repeat");
      case FAILED ->
          new CommandFailedException(entity + " has not handled the command: " + outcome.getWhy());
      case INTERRUPTED, KIND_UNSPECIFIED, UNRECOGNIZED ->
          new AskInterruptedException(
              "the outcome of an ask to " + entity + " is unknown: " + outcome.getWhy());
    };
  }

  private record OfReference(AskKeys keys, String type, Optional<String> key)
      implements LimitedEntityRef.Keys {

    /** Nobody repeats a tell, so it needs a key only if that is the caller's. */
    @Override
    public Object forTell(Object command) {
      if (Fingerprints.hasAsker(command)) {
        throw new IllegalArgumentException(
            ("the command %s is told with the replyTo of an ask, as by ActorContext.ask or"
                 + " AskPattern, so it would not be repeated and its reply not stored: call ask on"
                 + " the reference of entityRefOnce itself, in an actor with pipeToSelf")
                .formatted(command.getClass().getName()));
      }
      return key.isEmpty() ? command : keys.keyed(key, command, MAX_TIMEOUT.toNanos());
    }

    @Override
    public Object forAsk(Object command, long timeoutNanos) {
      return keys.keyed(key, command, timeoutNanos);
    }

    @Override
    public Future<Object> replyIn(Object answer, boolean isRepeated) {
      if (!(answer instanceof KeyedAnswer keyed)) {
        return Future$.MODULE$.successful(answer);
      }
      KeyOutcome outcome =
          isRepeated && keyed.outcome().getKind() == KeyOutcome.Kind.FAILED
              ? KeyedAnswer.interrupted(
                      "it was sent more than once, and one copy has failed: "
                          + keyed.outcome().getWhy())
                  .outcome()
              : keyed.outcome();
      Promise<Object> reply = Promise$.MODULE$.apply();
      keys.usersCode.execute(() -> keys.complete(reply, outcome, type));
      return reply.future();
    }
  }
}

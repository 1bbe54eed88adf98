package io.troupe.sharding.internal.entity.once;

import io.troupe.persistence.Printable;
import io.troupe.sharding.AlreadyHandledException;
import io.troupe.sharding.AskInterruptedException;
import io.troupe.sharding.CommandFailedException;
import io.troupe.sharding.KeyReusedException;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.base.RowLimits;
import io.troupe.sharding.internal.base.Serializers;
import io.troupe.sharding.internal.base.ShardingDispatcher;
import io.troupe.sharding.internal.base.pekko.LimitedEntityRef;
import io.troupe.sharding.internal.entity.comparison.CommandDigests;
import io.troupe.sharding.internal.entity.comparison.CommandFields;
import io.troupe.sharding.internal.entity.comparison.Fingerprints;
import io.troupe.sharding.internal.entity.comparison.FirstValues;
import io.troupe.sharding.internal.entity.routing.Keyed;
import io.troupe.sharding.internal.entity.routing.KeyedAnswer;
import io.troupe.sharding.internal.node.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.proto.entity.KeyOutcome;
import io.troupe.sharding.internal.proto.entity.Keying;
import io.troupe.sharding.internal.proto.rows.CommandDigest;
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
  private final ClassLoader release;
  private final FirstValues firstValues = new FirstValues();

  public AskKeys(ActorSystem<?> system, NodeRun run) {
    this.run = run;
    this.release = system.dynamicAccess().classLoader();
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
  public LimitedEntityRef.Keys of(String type, String entityId, Optional<GivenKey> key) {
    RowNames.persistenceId(type, entityId);
    key.ifPresent(it -> RowNames.require("key", it.key()));
    return new OfReference(this, type, entityId, key);
  }

  private Keyed keyed(OfReference to, Object command, long timeoutNanos) {
    Optional<GivenKey> key = to.key();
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
          .setKey(CommandKey.newBuilder().setGiven(key.get().key()))
          .setFingerprint(Fingerprints.fingerprintOf(command))
          .setDigest(
              key.get()
                  .digest()
                  .orElseGet(() -> CommandDigests.ofFields(command, to.firstValues())));
      key.get()
          .call()
          .ifPresent(
              call -> keying.setSeed(call.seed()).setPauseMillis(call.longestPause().toMillis()));
    } else {
      byte[] fresh = ByteBuffer.allocate(16).putLong(run.id()).putLong(run.newRequest()).array();
      keying
          .setKey(CommandKey.newBuilder().setAutomatic(UnsafeByteOperations.unsafeWrap(fresh)))
          .setIsFirst(true);
    }
    return new Keyed(keying.build(), command);
  }

  private void complete(Promise<Object> reply, KeyOutcome outcome, Keyed asked, OfReference to) {
    try {
      reply.success(
          replyIn(
              isRepeat(outcome, asked, to)
                  ? KeyedAnswer.handled(outcome.getFirst()).outcome()
                  : outcome,
              to.type()));
    } catch (Exception failure) {
      reply.failure(failure);
    }
  }

  /** Returns whether a command that differs from the first with its key counts as a repeat. */
  private boolean isRepeat(KeyOutcome outcome, Keyed asked, OfReference to) {
    if (!outcome.hasFirst()) {
      return false;
    }
    CommandDigest later = asked.keying().getDigest();
    return outcome.getFirst().hasDigest()
        ? !CommandDigests.differ(
            outcome.getFirst().getDigest(), later, asked.command(), to.firstValues(), release)
        : later.getWayCase() == CommandDigest.WayCase.WAY_NOT_SET;
  }

  private static AlreadyHandledException alreadyHandled(
      String entity, KeyOutcome outcome, String why) {
    return new AlreadyHandledException(
        "%s has handled the command with this key, and has persisted %s. Do not repeat it with a new key. %s"
            .formatted(
                entity,
                outcome.getHasPersisted()
                    ? "its effect"
                    : "nothing at once, but a later message may have done its work",
                why),
        outcome.getHasPersisted());
  }

  private Object replyIn(KeyOutcome outcome, String type) throws Exception {
    String entity = "an entity of type " + Printable.of(type);
    if (outcome.hasReply()) {
      try {
        return codec.deserialize(outcome.getReply());
      } catch (Exception | LinkageError unreadable) { // serializers throw checked exceptions, too
        AlreadyHandledException handled =
            alreadyHandled(
                entity,
                outcome,
                "This node cannot read its stored reply ("
                    + Printable.of(unreadable.toString())
                    + "): keep replies readable for troupe.sharding.entities.key-retention");
        handled.initCause(unreadable);
        throw handled;
      }
    }
    throw switch (outcome.getKind()) {
      case HANDLED ->
          alreadyHandled(
              entity,
              outcome,
              "Its reply was not stored: give it with thenReply or reply, give its class a"
                  + " serializer, and keep it below "
                  + RowLimits.MAX_OBJECT_BYTES
                  + " bytes");
      case KEY_REUSED ->
          new KeyReusedException(
              entity
                  + " has handled an earlier command with this key, and this command differs from"
                  + " it. The first command stands, and this one has changed nothing. If both are"
                  + " the same request, that request has taken effect, and would count twice under"
                  + " another key. If a field may differ in a repeat, as a trace id or a temporary"
                  + " path does, make it transient, or ask with CommandComparison.byFingerprint");
      case FAILED ->
          new CommandFailedException(
              entity + " has not handled the command: " + outcome.getWhy(),
              !new KeyedAnswer(outcome).isUnseen());
      case INTERRUPTED, KIND_UNSPECIFIED, UNRECOGNIZED ->
          new AskInterruptedException(
              "the outcome of an ask to " + entity + " is unknown: " + outcome.getWhy());
    };
  }

  private record OfReference(AskKeys keys, String type, String entityId, Optional<GivenKey> key)
      implements LimitedEntityRef.Keys {

    private FirstValues.OfKey firstValues() {
      return keys.firstValues.ofKey(
          String.join("|", type, entityId, key.map(GivenKey::key).orElse("")));
    }

    /** Nobody repeats a tell, so it needs a key only if that is the caller's. */
    @Override
    public Object forTell(Object command) {
      if (CommandFields.hasAsker(command)) {
        throw new IllegalArgumentException(
            ("the command %s is told with the replyTo of an ask, as by ActorContext.ask or"
                 + " AskPattern, so it would not be repeated and its reply not stored: call ask on"
                 + " the reference of entityRefOnce itself, in an actor with pipeToSelf")
                .formatted(command.getClass().getName()));
      }
      return key.isEmpty() ? command : keys.keyed(this, command, MAX_TIMEOUT.toNanos());
    }

    @Override
    public Object forAsk(Object command, long timeoutNanos) {
      return keys.keyed(this, command, timeoutNanos);
    }

    @Override
    public Future<Object> replyIn(Object answer, Object sent, boolean isRepeated) {
      if (!(answer instanceof KeyedAnswer keyed)) {
        return Future$.MODULE$.successful(answer);
      }
      KeyOutcome outcome =
          isRepeated && keyed.outcome().getKind() == KeyOutcome.Kind.FAILED
              ? KeyedAnswer.interrupted(
                      "it was sent more than once, and one of the attempts has failed: "
                          + keyed.outcome().getWhy())
                  .outcome()
              : keyed.outcome();
      Promise<Object> reply = Promise$.MODULE$.apply();
      keys.usersCode.execute(() -> keys.complete(reply, outcome, (Keyed) sent, this));
      return reply.future();
    }
  }
}

package io.troupe.sharding.internal.entity.delivery;

import io.troupe.persistence.Printable;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.base.pekko.LimitedEntityRef;
import io.troupe.sharding.internal.entity.routing.Keyed;
import io.troupe.sharding.internal.entity.routing.KeyedAnswer;
import io.troupe.sharding.internal.node.ShardAccess;
import io.troupe.sharding.internal.proto.entity.KeyOutcome;
import io.troupe.sharding.internal.proto.entity.Keying;
import io.troupe.sharding.internal.proto.rows.CommandKey;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.SendKey;
import io.troupe.sharding.internal.proto.rows.SendSeen;
import io.troupe.sharding.internal.proto.rows.TimerKey;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.blocks.EntityTypes;
import io.troupe.sharding.internal.shard.machine.rows.Seeds;
import io.troupe.sharding.internal.shard.machine.rows.WaitCause;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.util.Timeout;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.concurrent.Future$;

/** Takes a send or a timer to its entity, as an ask with a key. Thread-safe. */
final class Attempts implements LimitedEntityRef.Keys, LimitedEntityRef.Limit {
  /** The ways in which a host treats an attempt. */
  enum Manner {
    /** The host looks the key up, and says at once if the entity stashes the command. */
    PLAIN(10),
    /** There was no attempt before, so the host need not look the key up. */
    FIRST(10),
    /** The host lets a command wait that the entity stashes, for half of the timeout. */
    WAIT_BRIEFLY(10),
    WAIT_LONG(50),
    /** As {@link #PLAIN}, for the outcome of a call. It is only in memory until this ends. */
    OUTCOME(2);

    private final Duration timeout;

    Manner(int seconds) {
      this.timeout = Duration.ofSeconds(seconds);
    }
  }

  /** The ways in which an attempt ends. */
  enum End {
    /** Now or before. */
    HANDLED,
    STASHED,
    /** The attempt has waited for its whole timeout. */
    UNANSWERED,
    /** A timer's own command has failed. */
    FAILED,
    /** Any other failure. */
    OTHER_FAILURE
  }

  record Result(End end, String why) {
    static Result failure(String why) {
      return new Result(End.OTHER_FAILURE, KeyedAnswer.failed(why).outcome().getWhy());
    }
  }

  private final Function<String, Optional<ActorRef>> regions;
  private final NodeId self;
  private final ShardAccess access;

  private final SilentReceivers<Integer> shards;

  /**
   * @param regions finds this node's region for a type
   */
  Attempts(Function<String, Optional<ActorRef>> regions, NodeRun run, ShardAccess access) {
    this.regions = regions;
    this.self = run.self();
    this.access = access;

    this.shards = new SilentReceivers<>(run.clock());
  }

  /** Returns the persistence id of the entity that gets the command. */
  static String receiverOf(DeliveryId id) {
    return id.hasReceiver() ? id.getReceiver() : id.getPersistenceId();
  }

  CompletionStage<Result> make(Delivery delivery, SendSeen seen, long term, Manner manner) {
    String receiver = receiverOf(delivery.getId());
    String type = EntityTypes.of(receiver);
    ActorRef region = regions.apply(type).orElse(null);
    if (region == null) {
      access.usedTypes().of(type).asked();
      return CompletableFuture.completedStage(
          Result.failure(
              ("the type %s is not started on node %s: call ReplicatedSharding.init for it, with"
                      + " DurableEffects, on every node that holds shards")
                  .formatted(Printable.of(type), self)));
    }
    Shard shard = access.placedNow().orElseThrow().of(receiver);
    if (shard.leader().isEmpty() && shards.isSilent(shard.number())) {
      return CompletableFuture.completedStage(Result.failure("the entity's shard has no leader"));
    }

    shards.begin(shard.number());
    Keying.Builder keying =
        keyingOf(delivery.getId(), seen, term, manner).setSeed(Seeds.of(delivery));
    Keyed keyed = new Keyed(keying.build(), delivery.getCommand(), delivery.getDue());
    LimitedEntityRef<Object> entity =
        new LimitedEntityRef<>(
            region,
            EntityTypeKey.create(Object.class, type),
            receiver.substring(type.length() + 1),
            new LimitedEntityRef.Options(Optional.empty(), false, Optional.of(this)),
            this);
    // Not the Java API's stage, which would go on in the common pool.
    CompletableFuture<Result> result = new CompletableFuture<>();
    entity
        .<KeyedAnswer>ask(replyTo -> keyed, Timeout.create(manner.timeout))
        .onComplete(
            answer -> {
              shards.end(shard.number(), answer.isSuccess());
              return result.complete(
                  answer.isSuccess()
                      ? resultOf(answer.get().outcome())
                      : resultOf(answer.failed().get(), manner));
            },
            ExecutionContext.parasitic$.MODULE$);
    return result;
  }

  private static Keying.Builder keyingOf(DeliveryId id, SendSeen seen, long term, Manner manner) {
    Keying.Builder keying =
        Keying.newBuilder()
            .setTimeoutMillis(manner.timeout.toMillis())
            .setIsFirst(manner == Manner.FIRST)
            .setAwaitsRoom(manner == Manner.WAIT_BRIEFLY || manner == Manner.WAIT_LONG);
    CommandKey.Builder key = CommandKey.newBuilder();
    if (id.hasReceiver()) {
      key.setSend(SendKey.newBuilder().setSender(id.getPersistenceId()).setNumber(id.getNumber()));
      keying.setSeen(seen);
    } else {
      keying.setTerm(term);
      key.setTimer(TimerKey.newBuilder().setName(id.getTimer()).setNumber(id.getNumber()));
    }
    return keying.setKey(key);
  }

  private static Result resultOf(KeyOutcome outcome) {
    if (outcome.getKind() == KeyOutcome.Kind.HANDLED) {
      return new Result(End.HANDLED, "");
    } else if (WaitCause.of(outcome.getWhy()) == WaitCause.STASHED) {
      return new Result(End.STASHED, outcome.getWhy());
    }
    return new Result(outcome.getIsOwnFailure() ? End.FAILED : End.OTHER_FAILURE, outcome.getWhy());
  }

  private static Result resultOf(Throwable failure, Manner manner) {
    return failure instanceof TimeoutException
        ? new Result(
            End.UNANSWERED,
            "the entity has not handled it within %d s: it is busy, or its shard has no leader"
                .formatted(manner.timeout.toSeconds()))
        : Result.failure(failure.toString());
  }

  /** {@link Turns} bounds the attempts, so none is refused in an overload. */
  @Override
  public <T> Future<T> send(long timeoutNanos, Supplier<Future<T>> ask) {
    return ask.get();
  }

  @Override
  public Object forTell(Object keyed) {
    return keyed;
  }

  @Override
  public Object forAsk(Object keyed, long timeoutNanos) {
    return keyed;
  }

  @Override
  public Future<Object> replyIn(Object answer, Object sent, boolean isRepeated) {
    return Future$.MODULE$.successful(answer);
  }
}

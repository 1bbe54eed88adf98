package io.troupe.sharding.internal.entity.delivery;

import io.troupe.persistence.Printable;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.common.NodeRun;
import io.troupe.sharding.internal.entity.routing.Keyed;
import io.troupe.sharding.internal.entity.routing.KeyedAnswer;
import io.troupe.sharding.internal.node.ShardAccess;
import io.troupe.sharding.internal.pekko.LimitedEntityRef;
import io.troupe.sharding.internal.proto.entity.KeyOutcome;
import io.troupe.sharding.internal.proto.entity.Keying;
import io.troupe.sharding.internal.proto.rows.CommandKey;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.SendKey;
import io.troupe.sharding.internal.proto.rows.SendSeen;
import io.troupe.sharding.internal.proto.rows.TimerKey;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.records.EntityTypes;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.util.Timeout;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.concurrent.Future$;

/** Takes a send or a timer to its entity, as an ask with a key. Thread-safe. */
final class Attempts implements LimitedEntityRef.Keys, LimitedEntityRef.Limit {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final Function<String, Optional<ActorRef>> regions;
  private final NodeId self;
  private final ShardAccess access;
  private final SilentReceivers<String> entities;
  private final SilentReceivers<Integer> shards;

  /**
   * @param regions finds this node's region for a type
   */
  Attempts(Function<String, Optional<ActorRef>> regions, NodeRun run, ShardAccess access) {
    this.regions = regions;
    this.self = run.self();
    this.access = access;
    this.entities = new SilentReceivers<>(run.clock());
    this.shards = new SilentReceivers<>(run.clock());
  }

  /** Returns the persistence id of the entity that gets the command. */
  static String receiverOf(DeliveryId id) {
    return id.hasReceiver() ? id.getReceiver() : id.getPersistenceId();
  }

  /** Returns why the attempt has failed, or empty if the command was handled, now or before. */
  CompletionStage<Optional<String>> make(Delivery delivery, SendSeen seen) {
    String receiver = receiverOf(delivery.getId());
    String type = EntityTypes.of(receiver);
    ActorRef region = regions.apply(type).orElse(null);
    if (region == null) {
      access.usedTypes().of(type).asked();
      return CompletableFuture.completedStage(
          failure(
              ("the type %s is not started on node %s: call ReplicatedSharding.init for it, with"
                      + " DurableEffects, on every node that holds shards")
                  .formatted(Printable.of(type), self)));
    }
    Shard shard = access.placedNow().orElseThrow().of(receiver);
    if (entities.isSilent(receiver)) {
      return CompletableFuture.completedStage(
          failure("the entity does not answer earlier sends or timers"));
    } else if (shard.leader().isEmpty() && shards.isSilent(shard.number())) {
      return CompletableFuture.completedStage(failure("the entity's shard has no leader"));
    }
    entities.begin(receiver);
    shards.begin(shard.number());
    Keyed keyed = new Keyed(keyingOf(delivery.getId(), seen), delivery.getCommand());
    LimitedEntityRef<Object> entity =
        new LimitedEntityRef<>(
            region,
            EntityTypeKey.create(Object.class, type),
            receiver.substring(type.length() + 1),
            new LimitedEntityRef.Options(Optional.empty(), false, Optional.of(this)),
            this);
    // Not the Java API's stage, which would go on in the common pool.
    CompletableFuture<Optional<String>> result = new CompletableFuture<>();
    entity
        .<KeyedAnswer>ask(replyTo -> keyed, Timeout.create(TIMEOUT))
        .onComplete(
            answer -> {
              entities.end(receiver, answer.isSuccess());
              shards.end(shard.number(), answer.isSuccess());
              return result.complete(failureIn(answer.isSuccess() ? answer.get() : null));
            },
            ExecutionContext.parasitic$.MODULE$);
    return result;
  }

  private static Keying keyingOf(DeliveryId id, SendSeen seen) {
    Keying.Builder keying = Keying.newBuilder().setTimeoutMillis(TIMEOUT.toMillis());
    CommandKey.Builder key = CommandKey.newBuilder();
    if (id.hasReceiver()) {
      key.setSend(SendKey.newBuilder().setSender(id.getPersistenceId()).setNumber(id.getNumber()));
      keying.setSeen(seen);
    } else {
      key.setTimer(TimerKey.newBuilder().setName(id.getTimer()).setNumber(id.getNumber()));
    }
    return keying.setKey(key).build();
  }

  private static Optional<String> failureIn(@Nullable KeyedAnswer answer) {
    if (answer == null) {
      return failure(
          "the entity has not handled it within %d s: it is busy, or its shard has no leader"
              .formatted(TIMEOUT.toSeconds()));
    }
    return answer.outcome().getKind() == KeyOutcome.Kind.HANDLED
        ? Optional.empty()
        : Optional.of(answer.outcome().getWhy());
  }

  private static Optional<String> failure(String why) {
    return Optional.of(KeyedAnswer.failed(why).outcome().getWhy());
  }

  /** The window of each shard bounds the attempts, so none is refused in an overload. */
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

package io.troupe.sharding;

import io.troupe.sharding.internal.base.pekko.JavaAndScala;
import io.troupe.sharding.internal.entity.CallAsks;
import io.troupe.sharding.internal.entity.Regions;
import io.troupe.sharding.internal.entity.ShardingForScala;
import io.troupe.sharding.internal.entity.delivery.ServedCall;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.cluster.sharding.ShardCoordinator.ShardAllocationStrategy;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingQuery;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import scala.Function2;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;

/**
 * Cluster Sharding whose entities run where their events are: on the node that leads their shard's
 * group. When that node dies, another one leads within a second and goes on with all events that
 * were acknowledged. It is used as Pekko's {@link ClusterSharding}; only this line changes:
 *
 * <pre>{@code
 * ClusterSharding sharding = ReplicatedSharding.get(system);
 * }</pre>
 *
 * <p>With {@code include required(classpath("troupe-switch.conf"))} in the configuration, Pekko's
 * own {@code ClusterSharding.get} leads here too, and no line changes.
 *
 * <p>An entity whose {@code PersistenceId} is {@code PersistenceId.of(typeKey.name(), entityId)}
 * reads and writes on its own node; with any other id it works as well, over the network.
 *
 * <p>The shards are those of {@code troupe.sharding}. Settings that therefore have no effect, such
 * as {@code number-of-shards} or an allocation strategy, are logged once at start. Thread-safe.
 *
 * @see ClassicReplicatedSharding
 * @see ReplicatedDaemonProcess
 */
public final class ReplicatedSharding extends ClusterSharding implements Extension {
  private final Regions regions;

  private ReplicatedSharding(ActorSystem<?> system) {
    this.regions = Regions.get(system);
  }

  /**
   * Returns the sharding of {@code system}, and starts this node's shards if need be.
   *
   * @throws io.troupe.actors.TroupeConfigurationException if a setting is missing or wrong; the
   *     message names it
   */
  public static ReplicatedSharding get(ActorSystem<?> system) {
    Objects.requireNonNull(system, "system");
    return Id.INSTANCE.apply(system);
  }

  /**
   * Starts a type of entity. Call it on every node that holds shards, and on those that send.
   *
   * @throws IllegalArgumentException if the name was started for another class of messages
   * @throws io.troupe.actors.TroupeConfigurationException if this node holds shards and lacks the
   *     entity's role
   */
  @Override
  public <M, E> ActorRef<E> init(Entity<M, E> entity) {
    Objects.requireNonNull(entity, "entity");
    return regions.init(entity, Optional.empty());
  }

  /**
   * Starts a type of entity that takes {@link #entityRefOnce asks with a key}, and has the outbox
   * messages and timers of its effects. Otherwise as {@link #init(Entity)}.
   *
   * @throws IllegalArgumentException if the effects are of another type, or if this type was
   *     started without effects before
   * @throws io.troupe.actors.TroupeConfigurationException if Troupe cannot wrap the handlers of
   *     this version of Pekko
   */
  public <M, E> ActorRef<E> init(Entity<M, E> entity, DurableEffects<M, ?, ?> effects) {
    Objects.requireNonNull(entity, "entity");
    Objects.requireNonNull(effects, "effects");
    return regions.init(entity, Optional.of(effects.declared()));
  }

  /** Does the same as {@link #init(Entity)}, for Pekko's Scala API. */
  public <M, E> ActorRef<E> init(
      org.apache.pekko.cluster.sharding.typed.scaladsl.Entity<M, E> entity) {
    Objects.requireNonNull(entity, "entity");
    return asScala().init(entity);
  }

  /** Does the same as {@link #init(Entity, DurableEffects)}, for Pekko's Scala API. */
  public <M, E> ActorRef<E> init(
      org.apache.pekko.cluster.sharding.typed.scaladsl.Entity<M, E> entity,
      DurableEffects<M, ?, ?> effects) {
    Objects.requireNonNull(entity, "entity");
    return init(ShardingForScala.asJava(entity), effects);
  }

  /**
   * Has this node carry out a kind of call, for the shards that it leads. Call it on every node
   * that holds shards, before {@link #init}. A leader that lacks the function hands its shard to a
   * node that has it; if no node has it, the calls wait and are listed as stuck.
   *
   * @throws IllegalArgumentException if this node serves a call with that name already
   */
  public <Q, R> void serve(
      DurableCall<Q, R> call, DurableCall.Function<Q, R> function, CallPolicy policy) {
    regions.serve(ServedCall.of(call, function, policy));
  }

  /** Does the same as {@link #serve}, with a function that returns Scala's {@code Future}. */
  public <Q, R> void serveFuture(
      DurableCall<Q, R> call, Function2<Q, String, Future<R>> function, CallPolicy policy) {
    Objects.requireNonNull(function, "function");
    serve(
        call,
        (request, key) ->
            FutureConverters.asJava(
                Objects.requireNonNull(
                    function.apply(request, key),
                    "the function has returned null in place of a Future")),
        policy);
  }

  /**
   * {@linkplain #serve Serves} a call by an ask that may change another entity. The ask has the
   * call's key, so it takes effect once, and its reply is the result. The receiver's type must be
   * started with {@link DurableEffects}, and must reply as for {@link #entityRefOnce(EntityTypeKey,
   * String, String)}. A failure that {@link AskFailure} says never to repeat is final.
   *
   * @param entityId finds the receiver of a request
   * @param command makes the command of a request, with its {@code replyTo}
   * @throws IllegalArgumentException unless the policy gives up so early that its last attempt ends
   *     within {@code troupe.sharding.entities.key-retention}, or if its timeout is over 5 minutes
   */
  public <Q, R, M> void serveAsk(
      DurableCall<Q, R> call,
      EntityTypeKey<M> type,
      Function<Q, String> entityId,
      BiFunction<Q, ActorRef<R>, M> command,
      CallPolicy policy) {
    Objects.requireNonNull(call, "call");
    Objects.requireNonNull(policy, "policy");
    CallAsks.requireKeyToLast(call, policy, regions.keyRetention());
    Objects.requireNonNull(type, "type");
    Objects.requireNonNull(entityId, "entityId");
    Objects.requireNonNull(command, "command");
    regions.serve(
        ServedCall.ofAsks(
            call,
            seed ->
                CallAsks.<Q, R, M>function(
                    (request, key) ->
                        regions.entityRefOnce(
                            type,
                            entityId.apply(request),
                            Optional.of(
                                CommandComparison.none()
                                    .with(key)
                                    .ofCall(policy.longestPause(), seed))),
                    command,
                    policy),
            policy,
            type.name(),
            entityId));
  }

  /**
   * Does the same as {@link #serveAsk(DurableCall, EntityTypeKey, Function, BiFunction,
   * CallPolicy)}, for Pekko's Scala API.
   */
  public <Q, R, M> void serveAsk(
      DurableCall<Q, R> call,
      org.apache.pekko.cluster.sharding.typed.scaladsl.EntityTypeKey<M> type,
      Function<Q, String> entityId,
      BiFunction<Q, ActorRef<R>, M> command,
      CallPolicy policy) {
    Objects.requireNonNull(type, "type");
    serveAsk(call, JavaAndScala.asJava(type), entityId, command, policy);
  }

  /**
   * Does the same as {@code serveAsk} for a command that only reads. The ask has no key, so it
   * costs the receiver no write, and the receiver may be of any type. It may get the command more
   * than once.
   */
  public <Q, R, M> void serveRead(
      DurableCall<Q, R> call,
      EntityTypeKey<M> type,
      Function<Q, String> entityId,
      BiFunction<Q, ActorRef<R>, M> command,
      CallPolicy policy) {
    Objects.requireNonNull(call, "call");
    Objects.requireNonNull(policy, "policy");
    Objects.requireNonNull(type, "type");
    Objects.requireNonNull(entityId, "entityId");
    BiFunction<Q, String, EntityRef<M>> receiver =
        (request, key) -> entityRefFor(type, entityId.apply(request));
    DurableCall.Function<Q, R> function = CallAsks.function(receiver, command, policy);
    regions.serve(ServedCall.ofAsks(call, seed -> function, policy, type.name(), entityId));
  }

  /**
   * Does the same as {@link #serveRead(DurableCall, EntityTypeKey, Function, BiFunction,
   * CallPolicy)}, for Pekko's Scala API.
   */
  public <Q, R, M> void serveRead(
      DurableCall<Q, R> call,
      org.apache.pekko.cluster.sharding.typed.scaladsl.EntityTypeKey<M> type,
      Function<Q, String> entityId,
      BiFunction<Q, ActorRef<R>, M> command,
      CallPolicy policy) {
    Objects.requireNonNull(type, "type");
    serveRead(call, JavaAndScala.asJava(type), entityId, command, policy);
  }

  /**
   * Returns a reference whose asks survive a failover within their timeout, take effect once, and
   * keep their order, unless a broken connection has lost one. Each ask gets a key of its own, and
   * costs a write even if its command persists nothing. A timeout may be at most 5 minutes. A
   * {@code tell} is a plain one.
   *
   * <p>Use the reference's own {@code ask}. {@code ActorContext.ask} and {@code AskPattern} would
   * only tell, and so throw an {@link IllegalArgumentException} if the command has their {@code
   * replyTo} in a field.
   *
   * <p>An ask may fail with {@link CommandFailedException}, or with {@link AlreadyHandledException}
   * if its reply was lost and is not stored. After a timeout the outcome is unknown; to be able to
   * ask again, give {@link #entityRefOnce(EntityTypeKey, String, String) a key of your own}.
   *
   * @throws IllegalStateException if the type was not started on this node with {@link
   *     DurableEffects}
   * @throws IllegalArgumentException if the id is empty, or {@code TYPE|id} takes more than 1 KiB
   */
  public <M> EntityRef<M> entityRefOnce(EntityTypeKey<M> typeKey, String entityId) {
    Objects.requireNonNull(typeKey, "typeKey");
    Objects.requireNonNull(entityId, "entityId");
    return regions.entityRefOnce(typeKey, entityId, Optional.empty());
  }

  /**
   * Returns a reference for one command and its repeats, from any node. Of all commands with one
   * key to one entity, at most one takes effect, and all get its reply, also a refusal. The key
   * lasts for {@code troupe.sharding.entities.key-retention}, 24 hours by default. Another command
   * with the same key fails with {@link KeyReusedException}, if Troupe {@link
   * CommandComparison#byFields can tell}. {@link AskFailure} says what a failure means. A {@code
   * tell} takes effect at most once, and may be lost. Otherwise as {@link
   * #entityRefOnce(EntityTypeKey, String)}.
   *
   * @param key such as the {@code Idempotency-Key} of an HTTP request
   * @throws IllegalArgumentException if the key is blank or takes more than 1 KiB
   */
  public <M> EntityRef<M> entityRefOnce(EntityTypeKey<M> typeKey, String entityId, String key) {
    return entityRefOnce(typeKey, entityId, key, CommandComparison.byFields());
  }

  /**
   * Returns {@link #entityRefOnce(EntityTypeKey, String, String)} with another way to tell a repeat
   * from a different command.
   */
  public <M> EntityRef<M> entityRefOnce(
      EntityTypeKey<M> typeKey, String entityId, String key, CommandComparison comparison) {
    Objects.requireNonNull(typeKey, "typeKey");
    Objects.requireNonNull(entityId, "entityId");
    Objects.requireNonNull(key, "key");
    Objects.requireNonNull(comparison, "comparison");
    return regions.entityRefOnce(typeKey, entityId, Optional.of(comparison.with(key)));
  }

  /** Returns {@link #entityRefOnce(EntityTypeKey, String)} for Pekko's Scala API. */
  public <M> org.apache.pekko.cluster.sharding.typed.scaladsl.EntityRef<M> entityRefOnce(
      org.apache.pekko.cluster.sharding.typed.scaladsl.EntityTypeKey<M> typeKey, String entityId) {
    Objects.requireNonNull(typeKey, "typeKey");
    Objects.requireNonNull(entityId, "entityId");
    return JavaAndScala.asScala(entityRefOnce(JavaAndScala.asJava(typeKey), entityId));
  }

  /** Returns {@link #entityRefOnce(EntityTypeKey, String, String)} for Pekko's Scala API. */
  public <M> org.apache.pekko.cluster.sharding.typed.scaladsl.EntityRef<M> entityRefOnce(
      org.apache.pekko.cluster.sharding.typed.scaladsl.EntityTypeKey<M> typeKey,
      String entityId,
      String key) {
    Objects.requireNonNull(typeKey, "typeKey");
    Objects.requireNonNull(entityId, "entityId");
    Objects.requireNonNull(key, "key");
    return JavaAndScala.asScala(entityRefOnce(JavaAndScala.asJava(typeKey), entityId, key));
  }

  /**
   * Returns {@link #entityRefOnce(EntityTypeKey, String, String, CommandComparison)} for Pekko's
   * Scala API.
   */
  public <M> org.apache.pekko.cluster.sharding.typed.scaladsl.EntityRef<M> entityRefOnce(
      org.apache.pekko.cluster.sharding.typed.scaladsl.EntityTypeKey<M> typeKey,
      String entityId,
      String key,
      CommandComparison comparison) {
    Objects.requireNonNull(typeKey, "typeKey");
    Objects.requireNonNull(entityId, "entityId");
    Objects.requireNonNull(key, "key");
    Objects.requireNonNull(comparison, "comparison");
    return JavaAndScala.asScala(
        entityRefOnce(JavaAndScala.asJava(typeKey), entityId, key, comparison));
  }

  @Override
  public <M> EntityRef<M> entityRefFor(EntityTypeKey<M> typeKey, String entityId) {
    Objects.requireNonNull(typeKey, "typeKey");
    Objects.requireNonNull(entityId, "entityId");
    return regions.entityRefFor(typeKey, entityId, Optional.empty(), /* isUnderLease= */ false);
  }

  /** Returns {@link #entityRefFor(EntityTypeKey, String)} for Pekko's Scala API. */
  public <M> org.apache.pekko.cluster.sharding.typed.scaladsl.EntityRef<M> entityRefFor(
      org.apache.pekko.cluster.sharding.typed.scaladsl.EntityTypeKey<M> typeKey, String entityId) {
    Objects.requireNonNull(typeKey, "typeKey");
    Objects.requireNonNull(entityId, "entityId");
    return asScala().entityRefFor(typeKey, entityId);
  }

  /**
   * Returns the same entity as without a data center: each entity runs once in the whole cluster.
   */
  @Override
  public <M> EntityRef<M> entityRefFor(
      EntityTypeKey<M> typeKey, String entityId, String dataCenter) {
    Objects.requireNonNull(typeKey, "typeKey");
    Objects.requireNonNull(entityId, "entityId");
    Objects.requireNonNull(dataCenter, "dataCenter");
    return regions.entityRefFor(
        typeKey, entityId, Optional.of(dataCenter), /* isUnderLease= */ false);
  }

  /**
   * Returns a reference whose messages reach the entity as soon as its node holds the shard's
   * lease, without waiting for a quorum. An answer from memory is then current only if the nodes'
   * monotonic clocks keep going at about the same speed; events are as safe as ever. Messages keep
   * their order with those that the same sender sends through {@link #entityRefFor}.
   *
   * <p>Messages wait for a quorum all the same if {@code troupe.sharding.raft.leases} is off.
   * {@code troupe.sharding.entities.under-lease} has this effect for all messages to a type.
   *
   * @throws IllegalStateException if the type was not started on this node
   */
  public <M> EntityRef<M> entityRefUnderLease(EntityTypeKey<M> typeKey, String entityId) {
    Objects.requireNonNull(typeKey, "typeKey");
    Objects.requireNonNull(entityId, "entityId");
    return regions.entityRefFor(typeKey, entityId, Optional.empty(), /* isUnderLease= */ true);
  }

  /**
   * Returns {@link #entityRefUnderLease(EntityTypeKey, String)} with the types of Pekko's Scala
   * API.
   */
  public <M> org.apache.pekko.cluster.sharding.typed.scaladsl.EntityRef<M> entityRefUnderLease(
      org.apache.pekko.cluster.sharding.typed.scaladsl.EntityTypeKey<M> typeKey, String entityId) {
    Objects.requireNonNull(typeKey, "typeKey");
    Objects.requireNonNull(entityId, "entityId");
    return JavaAndScala.asScala(entityRefUnderLease(JavaAndScala.asJava(typeKey), entityId));
  }

  /** Returns one of Pekko's strategies. Troupe ignores allocation strategies. */
  @Override
  public ShardAllocationStrategy defaultShardAllocationStrategy(ClusterShardingSettings settings) {
    Objects.requireNonNull(settings, "settings");
    return regions.differences().defaultStrategy();
  }

  /**
   * Returns the actor that answers queries about which entities are in memory: {@code
   * GetShardRegionState} for this node, {@code GetClusterShardingStats} for all.
   */
  @Override
  public ActorRef<ClusterShardingQuery> shardState() {
    return regions.state();
  }

  /**
   * Returns this sharding with Pekko's Scala API: {@code ReplicatedSharding.get(system).asScala}.
   */
  public org.apache.pekko.cluster.sharding.typed.scaladsl.ClusterSharding asScala() {
    return new ShardingForScala(this);
  }

  /** The extension's id. */
  public static final class Id extends ExtensionId<ReplicatedSharding> {
    private static final Id INSTANCE = new Id();

    private Id() {}

    @Override
    public ReplicatedSharding createExtension(ActorSystem<?> system) {
      return new ReplicatedSharding(system);
    }
  }
}

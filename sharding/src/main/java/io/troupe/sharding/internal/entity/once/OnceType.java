package io.troupe.sharding.internal.entity.once;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.persistence.Printable;
import io.troupe.sharding.DurableCall;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.base.RowLimits;
import io.troupe.sharding.internal.base.pekko.StoreContract;
import io.troupe.sharding.internal.base.pekko.WrappedHandlers.Found;
import io.troupe.sharding.internal.entity.once.DeclaredEffects.Kind;
import io.troupe.sharding.internal.entity.views.TypeViews;
import io.troupe.sharding.internal.node.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.node.plugins.journal.Plugins;
import io.troupe.sharding.internal.proto.rows.Call;
import io.troupe.sharding.internal.proto.rows.CommandKey;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.ring.Finding;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import troupe.shaded.protobuf.ByteString;

/** A type of entity that is started with {@code DurableEffects}. Thread-safe. */
public final class OnceType {
  private static final Logger LOG = LoggerFactory.getLogger(OnceType.class);

  /** The most classes of replies for which the log warns that they cannot be stored. */
  private static final int MAX_WARNINGS = 100;

  private final DeclaredEffects effects;
  private final Kind kind;
  private final CallGroups groups;
  private final Config config;
  private final Plugins plugins;
  private final PayloadCodec codec;
  private final TypeViews views;
  private final Duration keyRetention;
  private final AtomicBoolean hasNotedEnvelopes = new AtomicBoolean();
  private final Set<Class<?>> warnedOf = ConcurrentHashMap.newKeySet();
  private volatile List<Finding> problems = List.of();

  /**
   * Checks that the type can have rows.
   *
   * @throws IllegalArgumentException if the type's name cannot be stored
   * @throws TroupeConfigurationException if this version of Pekko does not fit
   */
  public OnceType(
      ActorSystem<?> system, DeclaredEffects declared, Duration keyRetention, CallGroups groups) {
    this(
        system,
        declared,
        keyRetention,
        groups,
        Plugins.get(system.classicSystem()),
        system.settings().config());
  }

  /** Does the same for a type whose plugins are those of {@code config}. */
  public OnceType(
      ActorSystem<?> system,
      DeclaredEffects declared,
      Duration keyRetention,
      CallGroups groups,
      Plugins plugins,
      Config config) {
    this.groups = groups;
    this.effects = declared;
    this.kind = declared.kind();
    this.config = config;
    this.plugins = plugins;
    this.codec = new PayloadCodec(system.classicSystem());
    this.views =
        new TypeViews(
            declared.typeKey().name(),
            declared.views(),
            declared.digests(),
            declared.rows(),
            codec::serialize);
    this.keyRetention = keyRetention;
    RowNames.persistenceId(name(), "id");
    StoreContract.DURABLE_EFFECTS.require(system.classicSystem());
  }

  String name() {
    return effects.typeKey().name();
  }

  DeclaredEffects.Handler effects() {
    return effects.handler();
  }

  Call.Builder newCall(DurableCall<?, ?> call, Object request) {
    return Call.newBuilder()
        .setGroup(
            CallGroups.named(call, request).or(() -> groups.of(call.name(), request)).orElse(""))
        .setAwaitsOutcome(effects.outcomes().containsKey(call.name()));
  }

  /** Returns whether events may lead to sends, timers or rows of views. */
  boolean hasEffects() {
    return kind != Kind.NONE || !views.views().isEmpty();
  }

  public TypeViews views() {
    return views;
  }

  Plugins plugins() {
    return plugins;
  }

  PayloadCodec codec() {
    return codec;
  }

  /** Returns how long the receipt of a key is kept. */
  Duration retentionOf(CommandKey key) {
    return key.hasGiven() ? keyRetention : RowLimits.SHORT_RETENTION;
  }

  /** Returns a reply as a receipt holds it; empty if it cannot be stored. */
  Optional<Serialized> serializeReply(Object reply) {
    String why;
    try {
      Serialized serialized = codec.serialize(reply);
      if (serialized.getSerializedSize() <= RowLimits.MAX_OBJECT_BYTES) {
        return Optional.of(serialized);
      }
      why = "takes more than " + RowLimits.MAX_OBJECT_BYTES + " bytes";
    } catch (Exception e) { // serializers throw checked exceptions, too
      why = "cannot be serialized (" + e + ")";
    }
    if (warnedOf.size() < MAX_WARNINGS && warnedOf.add(reply.getClass())) {
      LOG.warn(
          "a reply of {} from an entity of type {} is not stored, as it {}. A repeat of its command"
              + " fails with AlreadyHandledException",
          reply.getClass(),
          Printable.of(name()),
          Printable.of(why));
    }
    return Optional.empty();
  }

  /** Says once that a mailbox cannot read envelopes. */
  public void noteUnseenEnvelopes() {
    if (!hasNotedEnvelopes.getAndSet(true)) {
      LOG.info(
          "entities of type {} have a mailbox of their own. Priority mailboxes do not recognise"
              + " commands with a key, outbox messages and timers: these are in an envelope",
          Printable.of(name()));
    }
  }

  /** Returns why a behavior cannot have rows, with the fix; empty if it can. */
  Optional<String> unfitness(Found found, String entityId) {
    String persistenceId;
    try {
      persistenceId = RowNames.persistenceId(name(), entityId);
    } catch (IllegalArgumentException refused) {
      return Optional.ofNullable(refused.getMessage());
    }
    String own = "troupe.sharding." + (found.isEventSourced() ? "journal" : "durable-state");
    String plugin =
        found.plugin().isEmpty()
            ? config.getString(
                "pekko.persistence." + (found.isEventSourced() ? "journal" : "state") + ".plugin")
            : found.plugin();
    if (found.isReplicated()) {
      return Optional.of("it uses Replicated Event Sourcing: start the type without them");
    } else if (!found.persistenceId().equals(persistenceId)) {
      return Optional.of(
          "its persistence id is not TYPE|id: use PersistenceId.of(typeKey.name(), entityId), or"
              + " ofUniqueId if the id has a |");
    } else if (!classOf(plugin).equals(classOf(own))) {
      return Optional.of("its plugin is \"" + plugin + "\": use " + own);
    }
    return effects.unfitness(entityId, found.isEventSourced());
  }

  /**
   * Returns whether an entity that cannot have rows may run without them, and notes it for health.
   */
  boolean runsWithoutRows(String entityId, String why) {
    // The shard itself reports a long id.
    if (effects.hasOnlyViews()
        && ByteString.copyFromUtf8(name() + "|" + entityId).size() <= RowLimits.MAX_NAME_BYTES) {
      problems =
          List.of(
              FindingCode.VIEW_INCOMPLETE.of(
                  Printable.of(
                      "the views of type %s get no rows from an entity, as %s"
                          .formatted(name(), why)),
                  "correct the entity's behavior, or remove the views"));
    }
    return effects.hasOnlyViews();
  }

  /** Returns a line for health if an entity has run without its views on this node. */
  public List<Finding> problems() {
    return problems;
  }

  int stashCapacityOf(Found found) {
    return found
        .stashCapacity()
        .orElseGet(() -> config.getInt("pekko.persistence.typed.stash-capacity"));
  }

  private String classOf(String plugin) {
    return !plugin.isEmpty() && config.hasPath(plugin + ".class")
        ? config.getString(plugin + ".class")
        : "";
  }
}

package io.troupe.sharding.internal.backup.rehearsal;

import static io.troupe.sharding.internal.backup.saved.UnreadableObjectException.reading;

import io.troupe.sharding.DurableCall;
import io.troupe.sharding.internal.backup.rehearsal.RehearsalReport.Kind;
import io.troupe.sharding.internal.backup.saved.UnreadableObjectException;
import io.troupe.sharding.internal.base.pekko.JavaAndScala;
import io.troupe.sharding.internal.entity.once.DeclaredEffects;
import io.troupe.sharding.internal.node.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.proto.backup.SavedReceipt;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.Receipt;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.shard.machine.blocks.EntityTypes;
import io.troupe.sharding.internal.shard.machine.rows.CallRows;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/**
 * Reads sends, timers, calls and stored replies as a release would, and delivers none. Not
 * thread-safe.
 */
final class RowChecks {
  private final Release release;
  private final Findings findings;
  private final PayloadCodec codec;
  private final long backupMillis;

  /** The class of the commands of each type that takes sends and timers. */
  private final Map<String, Class<?>> commands = new HashMap<>();

  private final Map<Kind, Long> tried = new EnumMap<>(Kind.class);

  RowChecks(ActorSystem<?> system, Release release, Findings findings, long backupMillis) {
    this.release = release;
    this.findings = findings;
    this.codec = new PayloadCodec(system.classicSystem());
    this.backupMillis = backupMillis;
    ClassLoader loader = system.dynamicAccess().classLoader();
    release
        .allCode()
        .flatMap(code -> code.effects().stream())
        .map(DeclaredEffects::typeKey)
        .forEach(type -> commands.put(type.name(), commandsOf(type, loader)));
  }

  private static Class<?> commandsOf(EntityTypeKey<?> type, ClassLoader loader) {
    try {
      return Class.forName(JavaAndScala.messageClassOf(type), false, loader);
    } catch (ClassNotFoundException primitive) {
      return Object.class;
    }
  }

  /** A chain keeps the receipts that have expired after its full backup. Nobody reads those. */
  void check(SavedReceipt saved) {
    String id = saved.getPersistenceId();
    Receipt receipt = saved.getReceipt();
    if (receipt.hasReply()
        && receipt.getExpires() >= backupMillis
        && release.prefixOf(id).flatMap(release::codeOf).isPresent()) {
      tried.merge(Kind.REPLY, 1L, Long::sum);
      read(Kind.REPLY, id, "a stored reply", receipt.getReply());
    }
  }

  void check(Delivery delivery) {
    DeliveryId id = delivery.getId();
    String owner = id.getPersistenceId();
    Kind kind = id.hasTimer() ? Kind.TIMER : Kind.SEND;
    String type = EntityTypes.of(id.hasTimer() ? owner : id.getReceiver());
    tried.merge(kind, 1L, Long::sum);
    if (CallRows.isOpen(delivery)) {
      checkCall(delivery, type);
      return;
    }
    Class<?> expected = commands.get(type);
    if (expected == null) {
      findings.add(
          kind,
          owner,
          ("it would wait for ever, as the release has no type %s with DurableEffects: add both"
                  + " with withEntity, or let it arrive before the deployment")
              .formatted(type));
      return;
    }
    String what =
        id.hasTimer() ? "the timer " + id.getTimer() : "an outbox message to " + id.getReceiver();
    read(kind, owner, "the command of " + what, delivery.getCommand())
        .filter(command -> !expected.isInstance(command))
        .map(command ->
            "its command is a %s, and the type %s takes only %s"
                .formatted(command.getClass().getName(), type, expected.getName()))
        .ifPresent(cause -> findings.add(kind, owner, cause));
  }

  /** A call that is given up needs no function. */
  private void checkCall(Delivery delivery, String type) {
    String owner = delivery.getId().getPersistenceId();
    String name = delivery.getCall().getKind();
    Optional<Object> request =
        read(Kind.TIMER, owner, "the request of the call " + name, delivery.getCommand());
    Optional<Map<String, DurableCall<?, ?>>> served = release.expectations().calls();
    List<DurableCall<?, ?>> takers = new ArrayList<>();
    if (served.isPresent() && !CallRows.isGivenUp(delivery)) {
      Optional.ofNullable(served.get().get(name))
          .ifPresentOrElse(takers::add, () -> addWaits(owner, name, "does not serve it"));
    }
    if (delivery.getCall().getAwaitsOutcome()) {
      release
          .codeOf(type + "|")
          .flatMap(Release.Code::effects)
          .map(effects -> effects.outcomes().get(name))
          .ifPresentOrElse(
              outcomes -> takers.add(outcomes.call()),
              () -> addWaits(owner, name, "has no onResult for it in the effects of " + type));
    }
    takers.stream()
        .map(DurableCall::requestClass)
        .flatMap(expected ->
            request.filter(it -> !expected.isInstance(it)).stream()
                .map(it ->
                    "the request of the call %s is a %s, and the release takes only %s"
                        .formatted(name, it.getClass().getName(), expected.getName())))
        .distinct()
        .forEach(cause -> findings.add(Kind.TIMER, owner, cause));
  }

  private void addWaits(String owner, String call, String lack) {
    findings.add(
        Kind.TIMER,
        owner,
        "the call %s would wait, as the release %s: add that, or let the call end before the deployment"
            .formatted(call, lack));
  }

  private Optional<Object> read(Kind kind, String id, String what, Serialized bytes) {
    try {
      return reading(what, bytes, () -> Optional.of(codec.deserialize(bytes)));
    } catch (UnreadableObjectException e) {
      findings.add(kind, id, "", e);
      return Optional.empty();
    }
  }

  long tried(Kind kind) {
    return tried.getOrDefault(kind, 0L);
  }
}

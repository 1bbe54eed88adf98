package io.troupe.sharding.internal.base.pekko;

import io.troupe.persistence.internal.pekko.PekkoFeature;
import java.lang.reflect.Field;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorRefWithCell;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.FunctionRef;
import org.apache.pekko.actor.InternalActorRef;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.RecoveryPermitter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.runtime.BoxedUnit;

/**
 * Holds back the requests of the application's actors for recovery permits. An actor starts the
 * timer of its recovery only when it has a permit, so it waits here for any time, and takes no
 * permit from others. Troupe's own actors pass.
 *
 * <p>Pekko starts a plugin id once, with the settings of the first actor. If those give a replaced
 * id another class than Troupe's, the application's actors are stopped before they recover.
 * Thread-safe.
 */
public final class HeldPermits {
  private static final Object REQUEST = RecoveryPermitter.RequestRecoveryPermit$.MODULE$;
  private static final Logger LOG = LoggerFactory.getLogger(HeldPermits.class);

  /** Matches Troupe's logs, trial recoveries and warm-up, and its asks for a permit. */
  private static final Pattern OWN =
      Pattern.compile("/(system/troupe(/|-recovery-|-warm-up)|temp/).*");

  private static final int MIN_COUNT_TO_SWEEP = 1_024;

  private final ExtendedActorSystem system;
  private final ActorRef permitter;
  private final Supplier<CompletionStage<?>> end;
  private final Set<ActorRef> waiting = new LinkedHashSet<>();

  /** Stopped actors are dropped whenever the set has doubled. */
  private int countToSweep = MIN_COUNT_TO_SWEEP;

  private boolean hasAsked;
  private volatile boolean hasEnded;

  private HeldPermits(ExtendedActorSystem system, Supplier<CompletionStage<?>> end) {
    this.system = system;
    this.permitter = Persistence.get(system).recoveryPermitter();
    this.end = end;
  }

  /**
   * Starts Pekko Persistence, and holds requests until a stage completes or fails.
   *
   * @param replaced the plugin ids that mean Troupe
   * @param end is called when the first actor waits, on another thread
   * @throws IllegalAccessException if Java lets no final field be set
   */
  public static void until(
      ExtendedActorSystem system, List<String> replaced, Supplier<CompletionStage<?>> end)
      throws IllegalAccessException {
    HeldPermits held = new HeldPermits(system, end);
    ActorRef front =
        new FunctionRef(
            system.provider().tempPath(),
            system.provider(),
            system,
            (actor, message) -> {
              Optional<String> foreign =
                  message.equals(REQUEST) ? foreignAmong(system, replaced) : Optional.empty();
              if (foreign.isPresent() && !isOwn(actor)) {
                refuse(actor, foreign.get());
              } else if (held.hasEnded || !held.takes(actor, message)) {
                held.permitter.tell(message, actor);
              }
              return BoxedUnit.UNIT;
            });
    try {
      field().set(Persistence.get(system), front);
    } catch (NoSuchFieldException e) {
      throw new LinkageError(
          "the recovery permitter was found at the start, and is not any more", e);
    }
  }

  /** Returns an id under which a journal or snapshot store runs that is not Troupe's. */
  private static Optional<String> foreignAmong(ExtendedActorSystem system, List<String> ids) {
    ActorRefWithCell guardian = (ActorRefWithCell) system.systemGuardian();
    return ids.stream()
        .filter(id ->
            guardian.getSingleChild(id) instanceof ActorRefWithCell plugin
                && !plugin
                    .underlying()
                    .props()
                    .actorClass()
                    .getName()
                    .startsWith("io.troupe.sharding."))
        .findFirst();
  }

  private static void refuse(ActorRef actor, String id) {
    LOG.error(
        "{} is stopped before its recovery: code has started the replaced plugin {} with another"
            + " class than Troupe's, so actors would go on in the database. Let that code derive"
            + " its settings from system.settings().config(), and not from ConfigFactory.load()",
        actor.path(),
        id);
    ((InternalActorRef) actor).stop();
  }

  private static boolean isOwn(ActorRef actor) {
    return OWN.matcher(actor.path().toStringWithoutAddress()).matches();
  }

  private synchronized boolean takes(ActorRef actor, Object message) {
    if (!message.equals(REQUEST)) {
      return waiting.remove(actor); // it returns a permit for which it has not waited
    } else if (hasEnded || isOwn(actor)) {
      return false;
    }
    waiting.add(actor);
    if (waiting.size() >= countToSweep) {
      waiting.removeIf(RecoveringActor::isStopped);
      countToSweep = Math.max(MIN_COUNT_TO_SWEEP, 2 * waiting.size());
    }
    if (!hasAsked) {
      hasAsked = true;
      var _ =
          CompletableFuture.supplyAsync(end, system.getDispatcher())
              .thenCompose(stage -> stage)
              .whenCompleteAsync((_, _) -> release(), system.getDispatcher());
    }
    return true;
  }

  private synchronized void release() {
    waiting.forEach(actor -> permitter.tell(REQUEST, actor));
    waiting.clear();
    hasEnded = true;
  }

  /** Throws if this version of Pekko does not fit. */
  static void check() throws NoSuchFieldException {
    PekkoFeature.expect(
        field().getType() == ActorRef.class, "Pekko keeps its recovery permitter in another way");
  }

  private static Field field() throws NoSuchFieldException {
    Field permitter = Persistence.class.getDeclaredField("recoveryPermitter");
    permitter.setAccessible(true);
    return permitter;
  }
}

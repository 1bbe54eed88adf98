package io.troupe.sharding.internal.base.pekko;

import io.troupe.persistence.internal.pekko.PekkoFeature;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.ActorContext;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.LocalActorRef;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.internal.adapter.ActorAdapter;
import org.apache.pekko.dispatch.Envelope;
import org.apache.pekko.event.Logging;
import org.apache.pekko.persistence.Eventsourced;
import scala.runtime.BoxedUnit;

/**
 * Finds the failed recoveries of classic persistent actors below a host, also under a {@code
 * BackoffSupervisor}. Such an actor shows its exception only to {@code onRecoveryFailure}, which
 * publishes an error. The event stream passes that error on at once, on the actor's thread.
 */
public final class LoggedRecoveries {

  private static final int MAX_FRAMES = 64;
  private static final String HANDLER = "onRecoveryFailure";

  private final ActorCell host;
  private final BiConsumer<ActorPath, FailedRecovery> listener;
  private boolean isSubscribed;

  /**
   * @param listener is called on the thread of the actor that fails
   */
  public LoggedRecoveries(ActorContext host, BiConsumer<ActorPath, FailedRecovery> listener) {
    this.host = (ActorCell) host;
    this.listener = listener;
  }

  /**
   * Listens from the first classic entity on, until the host ends. Call it on the host's thread.
   */
  public void beforeStartOf(Props entity) {
    if (isSubscribed || entity.actorClass().equals(ActorAdapter.class)) {
      return;
    }
    isSubscribed = true;
    String below = host.self().path().toStringWithoutAddress() + "/";
    ActorRef subscriber =
        host.addFunctionRef(
            (sender, event) -> {
              if (event instanceof Logging.Error error
                  && String.valueOf(error.logSource()).contains(below)
                  && isInFailure()) {
                cellOf(host.provider().resolveActorRef(error.logSource()))
                    .filter(cell -> cell.self().path().toStringWithoutAddress().startsWith(below))
                    .ifPresent(cell -> report(cell, error));
              }
              return BoxedUnit.UNIT;
            },
            "");
    host.system().eventStream().subscribe(subscriber, Logging.Error.class);
  }

  /** Throws if this version of Pekko does not fit. */
  static void check() {
    PekkoFeature.expect(
        Stream.of(Eventsourced.class.getMethods()).anyMatch(it -> it.getName().equals(HANDLER)),
        "a persistent actor has no method " + HANDLER);
  }

  private static boolean isInFailure() {
    return StackWalker.getInstance()
        .walk(
            frames -> frames.limit(MAX_FRAMES).anyMatch(it -> it.getMethodName().equals(HANDLER)));
  }

  private void report(ActorCell cell, Logging.Error error) {
    Envelope current = cell.currentMessage();
    if (current != null
        && cell.actor() instanceof Eventsourced actor
        && error.cause() != null
        && !error.cause().equals(Logging.noCause())) {
      FailedRecovery.positionOf(current.message())
          .map(it ->
              new FailedRecovery(actor.persistenceId(), it, FailedRecovery.describe(error.cause())))
          .ifPresent(failure -> listener.accept(cell.self().path(), failure));
    }
  }

  /** Returns whether the actor that has a path at present is known to have recovered. */
  public boolean hasRecovered(ActorPath path) {
    return cellOf(host.provider().resolveActorRef(path.toString()))
        .filter(cell -> cell.actor() instanceof Eventsourced actor && actor.recoveryFinished())
        .isPresent();
  }

  private static Optional<ActorCell> cellOf(ActorRef actor) {
    return actor instanceof LocalActorRef local
        ? Optional.of(local.underlying())
        : Optional.empty();
  }
}

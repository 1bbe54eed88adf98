package io.troupe.actors.internal.pekko;

import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.persistence.AbstractPersistentActorWithTimers;
import org.apache.pekko.persistence.RecoveryPermitter;
import scala.Option;
import scala.PartialFunction;
import scala.jdk.javaapi.CollectionConverters;
import scala.runtime.BoxedUnit;

/**
 * A persistent actor of Troupe, which recovers without waiting for one of Pekko's recovery permits.
 * The application's actors may hold all of those while they wait for a shard, whose log has to
 * recover first.
 *
 * <p>Pekko's permitter still gets one request and one return for each recovery, so that its count
 * stays right; only its answer is ignored. {@link RecoveryPermitter} and the {@code around} methods
 * are internal to Pekko, and only this file uses them.
 */
public abstract class OwnPermitsActor extends AbstractPersistentActorWithTimers {
  private static final Object REQUEST = RecoveryPermitter.RequestRecoveryPermit$.MODULE$;
  private static final Object GRANTED = RecoveryPermitter.RecoveryPermitGranted$.MODULE$;
  private static final Object RETURN = RecoveryPermitter.ReturnRecoveryPermit$.MODULE$;

  private final boolean takesTurns;
  private final ActorRef permitter;
  private boolean holdsPermit;

  /**
   * Makes the actor.
   *
   * @param takesTurns whether it waits for a permit of Troupe's own, of which there are as many as
   *     of Pekko's. If not, it recovers at once; an actor whose journal needs groups must do so
   */
  @SuppressWarnings("this-escape") // Pekko has set the context before this constructor
  protected OwnPermitsActor(boolean takesTurns) {
    this.takesTurns = takesTurns;
    this.permitter = takesTurns ? OwnPermits.ID.get(context().system()).permitter() : self();
  }

  @Override
  public final void aroundPreStart() {
    super.aroundPreStart();
    requestPermit();
  }

  @Override
  public final void aroundPreRestart(Throwable reason, Option<Object> message) {
    returnPermit();
    super.aroundPreRestart(reason, message);
  }

  @Override
  public final void aroundPostRestart(Throwable reason) {
    super.aroundPostRestart(reason);
    requestPermit();
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // a singleton; spares the equals of each message
  public final void aroundReceive(PartialFunction<Object, BoxedUnit> receive, Object message) {
    if (message == GRANTED) {
      if (!getSender().equals(permitter)) {
        return;
      }
      holdsPermit = takesTurns;
    }
    super.aroundReceive(receive, message);
    if (holdsPermit && recoveryFinished()) {
      returnPermit();
    }
  }

  /** Does what {@code persistAllAsync} does, whose handler has another type in Pekko 2. */
  protected final <E> void persistAllPipelined(List<E> events, Consumer<E> handler) {
    internalPersistAllAsync(
        CollectionConverters.asScala(events).toVector(),
        event -> {
          handler.accept(event);
          return BoxedUnit.UNIT;
        });
  }

  private void requestPermit() {
    permitter.tell(takesTurns ? REQUEST : GRANTED, getSelf());
  }

  /** The permitter takes the permit back by itself if this actor stops. */
  private void returnPermit() {
    if (holdsPermit) {
      holdsPermit = false;
      permitter.tell(RETURN, getSelf());
    }
  }

  /** The permitter of the logs and Paxos roles of one ActorSystem. */
  private record OwnPermits(ActorRef permitter) implements Extension {
    private static final AbstractExtensionId<OwnPermits> ID =
        new AbstractExtensionId<>() {
          @Override
          public OwnPermits createExtension(ExtendedActorSystem system) {
            int permits =
                system.settings().config().getInt("pekko.persistence.max-concurrent-recoveries");
            return new OwnPermits(
                system.systemActorOf(
                    RecoveryPermitter.props(permits).withDispatcher("troupe.dispatcher"),
                    "troupe-recovery-permits"));
          }
        };
  }
}

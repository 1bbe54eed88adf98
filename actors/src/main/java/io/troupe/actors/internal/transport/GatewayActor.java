package io.troupe.actors.internal.transport;

import io.troupe.actors.internal.cycle.CyclePool;
import io.troupe.actors.internal.cycle.Step;
import io.troupe.actors.internal.transport.GatewayCommand.CheckSupport;
import io.troupe.actors.internal.transport.GatewayCommand.ConnectionReset;
import io.troupe.actors.internal.transport.GatewayCommand.Flush;
import io.troupe.actors.internal.transport.GatewayCommand.Forget;
import io.troupe.actors.internal.transport.GatewayCommand.Found;
import io.troupe.actors.internal.transport.GatewayCommand.Register;
import io.troupe.actors.internal.transport.GatewayCommand.Seek;
import io.troupe.actors.internal.transport.GatewayCommand.Send;
import io.troupe.actors.internal.wire.Envelope;
import io.troupe.actors.internal.wire.Hello;
import io.troupe.actors.internal.wire.OtherVersion;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * All traffic between this node and the others, which are known by {@code node-id}. The actor only
 * drives four classes: {@link Handshake} finds the nodes, {@link Liveness} watches them, {@link
 * Envelopes} packs and unpacks items, and {@link Recipients} delivers them.
 *
 * <p>Delivers at most once, in order while the connection lasts; the protocols allow for the rest.
 */
public final class GatewayActor extends AbstractBehavior<Object> {
  private final Recipients recipients = new Recipients();
  private final Handshake handshake;
  private final Liveness liveness;
  private final Envelopes envelopes;

  private GatewayActor(
      ActorContext<Object> context, TimerScheduler<Object> timers, GatewaySetup setup) {
    super(context);
    ActorRef<Object> self = context.getSelf();
    Peers peers = new Peers(setup, recipients, hello -> new Links(setup, hello, context));
    Greeter greeter = new Greeter(setup, self.path(), context.getSystem().settings().config());
    this.handshake = new Handshake(setup, peers, greeter);
    this.liveness = new Liveness(setup, peers, recipients, greeter);
    Runnable flush = () -> self.tell(new Flush());
    this.envelopes = new Envelopes(setup, peers, recipients, () -> CyclePool.at(Step.SEND, flush));
    setup.direct().ifPresent(port -> port.receive(envelope -> receiveDirect(envelope, self)));
    setup.direct().ifPresent(port -> port.setReachable(peers::isReachable));
    context.spawn(BeatActor.create(peers.all(), setup, self), "beats", BeatActor.DISPATCHER);
    setup.settings().contactPoints().forEach(handshake::discover);
    timers.startTimerWithFixedDelay(new Seek(), setup.settings().seekInterval());
  }

  public static Behavior<Object> create(GatewaySetup setup) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new GatewayActor(context, timers, setup)));
  }

  @Override
  public Receive<Object> createReceive() {
    return newReceiveBuilder()
        .onMessage(Send.class, by(send -> envelopes.send(send.to(), send.item())))
        .onMessage(Envelope.class, by(envelopes::receive))
        .onMessage(GatewayCommand.AskSupport.class, by(envelopes::ask))
        .onMessage(Flush.class, by(flush -> envelopes.flush()))
        .onMessage(Hello.class, by(handshake::onHello))
        .onMessage(OtherVersion.class, by(handshake::onOtherVersion))
        .onMessage(Register.class, by(this::register))
        .onMessage(Forget.class, by(forget -> recipients.remove(forget.addressee())))
        .onMessage(Found.class, by(found -> handshake.discover(found.address())))
        .onMessage(Seek.class, by(seek -> seek()))
        .onMessage(CheckSupport.class, by(check -> liveness.checkSupport()))
        .onMessage(
            ConnectionReset.class,
            by(reset -> liveness.onConnectionReset(reset.peer(), reset.incarnation())))
        .build();
  }

  private <M> org.apache.pekko.japi.function.Function<M, Behavior<Object>> by(Consumer<M> handler) {
    return message -> {
      handler.accept(message);
      return this;
    };
  }

  /** Runs on the thread of the direct connections. */
  private void receiveDirect(Envelope envelope, ActorRef<Object> self) {
    if (envelopes.receiveBeat(envelope)) {
      self.tell(envelope);
    }
  }

  private void register(Register register) {
    recipients.register(register.addressee(), register.recipient());
  }

  private void seek() {
    handshake.retry();
    liveness.greetSilent();
  }
}

package io.troupe.actors.internal.transport;

import io.troupe.actors.internal.transport.GatewayCommand.CheckSupport;
import io.troupe.actors.internal.transport.GatewayCommand.ConnectionReset;
import io.troupe.actors.internal.transport.GatewayCommand.Forget;
import io.troupe.actors.internal.transport.GatewayCommand.Found;
import io.troupe.actors.internal.transport.GatewayCommand.Register;
import io.troupe.actors.internal.transport.GatewayCommand.Seek;
import io.troupe.actors.internal.transport.GatewayCommand.Send;
import io.troupe.actors.internal.transport.direct.DirectPort;
import io.troupe.actors.internal.wire.ActorMessage;
import io.troupe.actors.internal.wire.Addressee;
import io.troupe.actors.internal.wire.Envelope;
import io.troupe.actors.internal.wire.Hello;
import io.troupe.actors.internal.wire.OtherVersion;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * All traffic between this node and the others, which are known by {@code node-id}. The actor only
 * drives other classes: {@link Handshake} and {@link EarlierPeers} find the nodes, {@link Liveness}
 * watches them, {@link Envelopes} packs and unpacks items, and {@link Recipients} delivers them.
 * Items pass without a message to the actor; see {@link GatewayTurns}.
 *
 * <p>Delivers at most once, in order while the connection lasts; the protocols allow for the rest.
 */
public final class GatewayActor extends AbstractBehavior<Object> implements GatewayTurns.Work {
  private final GatewayTurns turns;
  private final Recipients recipients = new Recipients();
  private final Handshake handshake;
  private final Liveness liveness;
  private final Envelopes envelopes;
  private final @Nullable EarlierPeers earlierPeers;

  private GatewayActor(
      ActorContext<Object> context,
      TimerScheduler<Object> timers,
      GatewaySetup setup,
      GatewayTurns turns) {
    super(context);
    this.turns = turns;
    ActorRef<Object> self = context.getSelf();
    Peers peers = new Peers(setup, recipients, hello -> new PeerConnections(setup, hello, context));
    Greeter greeter = new Greeter(setup, self.path(), context.getSystem().settings().config());
    this.handshake = new Handshake(setup, peers, greeter);
    this.liveness = new Liveness(setup, peers, recipients, greeter);
    this.envelopes = new Envelopes(setup, peers, recipients, turns);
    this.earlierPeers =
        setup.peerFile().map(file -> new EarlierPeers(setup, file, peers, greeter)).orElse(null);
    setup.direct().ifPresent(port -> listen(port, peers));
    context.spawn(BeatActor.create(peers.all(), setup, self), "beats", BeatActor.DISPATCHER);
    setup.settings().contactPoints().forEach(handshake::discover);
    timers.startTimerWithFixedDelay(new Seek(), setup.settings().seekInterval());
    turns.start(this, self::tell);
    setup.bulk().start(turns, peers, recipients, setup.level());
    setup.direct().ifPresent(port -> port.receive(this::onDirect));
    seekEarlierPeers();
  }

  private void listen(DirectPort port, Peers peers) {
    ActorContext<Object> context = getContext();
    ActorRef<ActorMessage> delivery =
        context.spawn(
            ActorMessages.delivery(context.getSystem().classicSystem()),
            "messages",
            ActorMessages.DISPATCHER);
    recipients.register(
        Addressee.SYSTEM_ACTORS, (from, item) -> delivery.tell((ActorMessage) item));
    port.setReachable(peers::isReachable);
    port.receiveBulk(envelopes::receiveBulk);
    port.receiveHellos(context.getSelf()::tell);
  }

  public static Behavior<Object> create(GatewaySetup setup, GatewayTurns turns) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new GatewayActor(context, timers, setup, turns)));
  }

  @Override
  public Receive<Object> createReceive() {
    return newReceiveBuilder()
        .onAnyMessage(message -> {
          turns.onMessage(message);
          return this;
        })
        .onSignal(
            PostStop.class,
            stop -> {
              turns.stop();
              return this;
            })
        .build();
  }

  @Override
  public void handle(Object message) {
    switch (message) {
      case Send send -> envelopes.send(send.to(), send.item());
      case Envelope envelope -> envelopes.receive(envelope);
      case GatewayCommand.AskSupport question -> envelopes.ask(question);
      case Hello hello -> handshake.onHello(hello);
      case OtherVersion other -> handshake.onOtherVersion(other);
      case Register register -> recipients.register(register.addressee(), register.recipient());
      case Forget forget -> recipients.remove(forget.addressee());
      case Found found -> handshake.discover(found.address());
      case GatewayCommand.Removed removed -> handshake.forget(removed.address());
      case Seek _ -> seek();
      case CheckSupport _ -> liveness.checkSupport();
      case ConnectionReset reset -> liveness.onConnectionReset(reset.peer(), reset.incarnation());
      default -> getContext().getSystem().deadLetters().tell(message);
    }
  }

  @Override
  public boolean receiveDirect(Envelope envelope) {
    return envelopes.receiveDirect(envelope);
  }

  @Override
  public void flush() {
    envelopes.flush();
  }

  /** Runs on any thread of the direct connections. */
  private void onDirect(Envelope envelope) {
    if (envelopes.receiveBeat(envelope)) {
      turns.receiveDirect(envelope);
    }
  }

  private void seek() {
    handshake.retry();
    liveness.greetSilent();
    liveness.reconnectLostGuests();
    seekEarlierPeers();
  }

  private void seekEarlierPeers() {
    if (earlierPeers != null) {
      earlierPeers.seek(handshake::isSought);
    }
  }
}

package io.troupe.actors.internal.transport;

import io.troupe.actors.internal.transport.direct.DirectConnection;
import io.troupe.actors.internal.transport.direct.DirectPort;
import io.troupe.actors.internal.wire.Addressee;
import io.troupe.actors.internal.wire.CarriedOutcome.Reason;
import io.troupe.actors.internal.wire.CarriedOutcome.Rejected;
import io.troupe.actors.internal.wire.ClientReply;
import io.troupe.actors.internal.wire.ClientRequest;
import io.troupe.actors.internal.wire.Envelope;
import io.troupe.actors.internal.wire.Hello;
import io.troupe.actors.internal.wire.Item;
import io.troupe.actors.internal.wire.OtherVersion;
import io.troupe.actors.spi.Surroundings;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.support.SupportTable;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All traffic between this node and the others. What is sent to one node while the mailbox is
 * worked off travels as one envelope, bounded in bytes. Nodes are known by {@code node-id}; where
 * they are is learned by a handshake. Groups, synods and registers know by themselves whether a
 * node has lost its disk.
 *
 * <p>Delivers at most once, in order while the connection lasts; the protocols allow for the rest.
 */
public final class GatewayActor extends AbstractBehavior<Object> {
  /** The interval at which other nodes are told that this one lives. */
  private static final Duration BEAT = Duration.ofMillis(100);

  /** The time for which nodes support each other after a beat. */
  public static final Duration SUPPORT = BEAT.multipliedBy(6);

  /** A node that looks after others only after so long has itself stood still, or is very busy. */
  static final Duration STALL = BEAT.multipliedBy(3);

  /** No more nodes of other versions are reported than so many. */
  private static final int MOST_OTHER_VERSIONS = 1_000;

  private static final Logger LOG = LoggerFactory.getLogger(GatewayActor.class);

  /**
   * The node that a gateway speaks for, and its settings.
   *
   * @param cluster nodes of another cluster are ignored
   * @param surroundings the links to other nodes
   * @param direct further links, which are used while there are any
   * @param isGuest whether this node holds nothing
   * @param incarnation larger than in any earlier life of this node
   * @param contactPoints addresses at which other nodes may be found
   * @param seekInterval how often to look for those that have not answered
   * @param maxEnvelopeBytes bytes in one envelope, unless one item alone is larger
   * @param watchConnections whether to hold a connection to each peer, to feel its death
   * @param support between this node and others
   * @param met the other nodes; the gateway writes it, others read
   * @param level this node's compatibility level
   */
  public record Setup(
      String cluster,
      NodeId self,
      UUID directory,
      boolean isGuest,
      long incarnation,
      Surroundings surroundings,
      Optional<DirectPort> direct,
      List<String> contactPoints,
      Duration seekInterval,
      int maxEnvelopeBytes,
      boolean watchConnections,
      SupportTable support,
      Map<NodeId, MetNode> met,
      NodeLevel level,
      DuplicateNode onDuplicate) {
    /** Returns this node's address, as other nodes reach it. */
    String address() {
      return surroundings.address().toString();
    }
  }

  /** Told when an older node with this node's id answers. */
  public interface DuplicateNode {
    void found(String address);
  }

  private final Setup setup;

  /** Only the gateway changes them; beats are sent and taken by others. */
  private final Map<NodeId, Outbound> peers = new ConcurrentHashMap<>();

  /**
   * In the order of their start, in which they learn of a lost node: the ring before its shards.
   */
  private final Map<Addressee, Recipient> recipients = new LinkedHashMap<>();

  private final Set<String> unanswered = new HashSet<>();
  private final Set<NodeId> refused = new HashSet<>();

  /** The addresses of nodes whose wire format or compatibility level was reported. */
  private final Set<String> otherVersions = new HashSet<>();

  private boolean flushAsked;

  private GatewayActor(ActorContext<Object> context, TimerScheduler<Object> timers, Setup setup) {
    super(context);
    this.setup = setup;
    ActorRef<Object> self = context.getSelf();
    setup.direct().ifPresent(port -> port.receive(envelope -> receiveDirect(envelope, self)));
    context.spawn(
        BeatActor.create(peers.values(), BEAT, setup.surroundings(), self),
        "beats",
        BeatActor.DISPATCHER);
    setup.contactPoints().forEach(this::found);
    timers.startTimerWithFixedDelay(new GatewayCommand.Seek(), setup.seekInterval());
  }

  public static Behavior<Object> create(Setup setup) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new GatewayActor(context, timers, setup)));
  }

  @Override
  public Receive<Object> createReceive() {
    return newReceiveBuilder()
        .onMessage(GatewayCommand.Send.class, this::onSend)
        .onMessage(Envelope.class, this::onEnvelope)
        .onMessage(GatewayCommand.Flush.class, flush -> onFlush())
        .onMessage(Hello.class, this::onHello)
        .onMessage(OtherVersion.class, this::onOtherVersion)
        .onMessage(GatewayCommand.Register.class, this::onRegister)
        .onMessage(GatewayCommand.Forget.class, this::onForget)
        .onMessage(GatewayCommand.Found.class, this::onFound)
        .onMessage(GatewayCommand.Seek.class, seek -> onSeek())
        .onMessage(GatewayCommand.Look.class, look -> onLook())
        .onMessage(GatewayCommand.ConnectionReset.class, this::onConnectionReset)
        .build();
  }

  private Behavior<Object> onSend(GatewayCommand.Send send) {
    Outbound peer = peers.get(send.to());
    if (send.item() instanceof ClientRequest request && (peer == null || peer.isLost())) {
      refuse(send.to(), request);
    } else if (peer != null) {
      peer.add(send.item());
      if (!flushAsked) {
        flushAsked = true;
        getContext().getSelf().tell(new GatewayCommand.Flush());
      }
    }
    return this;
  }

  /** The request has not left: whoever forwards it can try another node. */
  private void refuse(NodeId to, ClientRequest request) {
    String why = "node " + to + " cannot be reached";
    Rejected refusal = new Rejected(Reason.NOT_LEADER, why, Optional.empty());
    deliver(to, new ClientReply(request.requestId(), request.group(), refusal));
  }

  private Behavior<Object> onFlush() {
    flushAsked = false;
    peers.values().forEach(Outbound::flush);
    return this;
  }

  /** Runs on the connection's thread: a beat counts at once, however much the gateway has to do. */
  private void receiveDirect(Envelope envelope, ActorRef<Object> self) {
    Optional<Outbound> known = sender(envelope);
    known.ifPresent(peer -> onBeat(peer, envelope));
    if (known.isEmpty() || !envelope.items().isEmpty()) {
      self.tell(envelope);
    }
  }

  private Behavior<Object> onEnvelope(Envelope envelope) {
    sender(envelope)
        .ifPresent(
            peer -> {
              peer.heard();
              onBeat(peer, envelope);
              envelope.items().forEach(item -> deliver(envelope.from(), item));
            });
    return this;
  }

  /**
   * Returns who sent an envelope; nobody if it is from or for another life, or if the two nodes
   * cannot be at one level. This node stores the sender's level first.
   */
  private Optional<Outbound> sender(Envelope envelope) {
    return Optional.ofNullable(peers.get(envelope.from()))
        .filter(
            peer ->
                peer.incarnation() == envelope.fromIncarnation()
                    && envelope.to().equals(setup.self())
                    && peer.understands(setup.level().level())
                    && setup.level().follow(envelope.level()));
  }

  private void onBeat(Outbound peer, Envelope envelope) {
    envelope.beat().ifPresent(beat -> peer.onBeat(beat, setup.surroundings().nanoTime()));
  }

  private Behavior<Object> onRegister(GatewayCommand.Register register) {
    recipients.put(register.addressee(), register.recipient());
    peers.values().stream()
        .filter(Outbound::isReachable)
        .forEach(peer -> register.recipient().reachable(peer.node()));
    return this;
  }

  private Behavior<Object> onForget(GatewayCommand.Forget forget) {
    recipients.remove(forget.addressee());
    return this;
  }

  /** Delivers an item. One for nobody here is lost, unless a client waits for an answer. */
  private void deliver(NodeId from, Item item) {
    Recipient recipient = recipients.get(item.addressee());
    if (recipient != null) {
      recipient.receive(from, item);
    } else if (item instanceof ClientRequest request) {
      String why = request.addressee() + " does not run on this node";
      Rejected refusal = new Rejected(Reason.STOPPING, why, Optional.empty());
      onSend(
          new GatewayCommand.Send(
              from, new ClientReply(request.requestId(), request.group(), refusal)));
    }
  }

  private Behavior<Object> onFound(GatewayCommand.Found found) {
    found(found.address());
    return this;
  }

  private void found(String address) {
    boolean known = peers.values().stream().anyMatch(peer -> peer.address().equals(address));
    if (!known && !address.equals(setup.address())) {
      unanswered.add(address);
      greet(address, true);
    }
  }

  private Behavior<Object> onLook() {
    long now = setup.surroundings().nanoTime();
    peers.values().forEach(peer -> peer.tell(recipients.values(), now));
    return this;
  }

  /**
   * Nodes that were silent for a while may have started anew and not know this one. One that does
   * not answer is lost, also if no connection was reset.
   */
  private Behavior<Object> onSeek() {
    unanswered.forEach(address -> greet(address, true));
    long silentSince = setup.surroundings().nanoTime() - 3 * setup.seekInterval().toNanos();
    for (Outbound peer : List.copyOf(peers.values())) {
      if (peer.isLost() || peer.isSilentSince(silentSince)) {
        greet(peer.address(), true);
        if (peer.greetedInVain()) {
          onLost(peer);
        }
      }
    }
    return this;
  }

  /** Only the connection may be gone: then the node answers, and is lost no more. */
  private Behavior<Object> onConnectionReset(GatewayCommand.ConnectionReset reset) {
    Outbound peer = peers.get(reset.peer());
    if (peer != null && peer.incarnation() == reset.incarnation()) {
      LOG.info("node {}: the connection to node {} was reset", setup.self(), reset.peer());
      peer.lose();
      greet(peer.address(), true);
      onLost(peer);
    }
    return this;
  }

  /**
   * A hint to those whose leader it is; what it starts changes nothing if it was wrong. A guest may
   * never come back, and is met anew if it does.
   */
  private void onLost(Outbound peer) {
    peer.doubt(recipients.values());
    if (peer.isGuest()) {
      forget(peer::equals);
      setup.met().remove(peer.node());
    }
  }

  /** Reports the node once, and greets it, so that it can report this one. */
  private Behavior<Object> onOtherVersion(OtherVersion other) {
    if (isFirstReport(other.address())) {
      LOG.error(
          "node {}: the node at {} is not heard. Its Troupe has wire format {}, and this one {}."
              + " Run the same version of Troupe on both",
          setup.self(),
          other.address(),
          other.format(),
          other.ownFormat());
      greet(other.address(), false);
    }
    return this;
  }

  private boolean isFirstReport(String address) {
    return otherVersions.size() < MOST_OTHER_VERSIONS && otherVersions.add(address);
  }

  /** Reports the node once, and answers it, so that it can report this one. */
  private void onMismatch(Hello hello, String why) {
    Outbound known = peers.get(hello.node());
    if (known != null && known.incarnation() > hello.incarnation()) {
      return; // a late greeting from before its upgrade
    }
    if (isFirstReport(hello.address())) {
      LOG.error(
          "node {}: node {} at {} is not heard. {}",
          setup.self(),
          hello.node(),
          hello.address(),
          why);
    }
    if (hello.wantsReply()) {
      greet(hello.address(), false);
    }
  }

  private Behavior<Object> onHello(Hello hello) {
    if (!hello.system().equals(setup.cluster())) {
      LOG.warn("ignoring {}: it belongs to cluster {}", hello.address(), hello.system());
      return this;
    }
    Optional<String> mismatch = setup.level().mismatch(hello.levels());
    if (mismatch.isPresent()) {
      onMismatch(hello, mismatch.get());
      return this;
    }
    unanswered.remove(hello.address());
    otherVersions.remove(hello.address());
    if (hello.node().equals(setup.self())) {
      onDuplicate(hello);
      return this;
    }
    setup.level().follow(hello.levels().inUse());
    if (hello.wantsReply()) {
      greet(hello.address(), false);
    }
    Outbound known = peers.get(hello.node());
    if (known != null && known.incarnation() >= hello.incarnation()) {
      if (hello.wantsReply()) {
        known.reconnect();
      }
      known.greeted();
      return this;
    }
    if (known == null || mayFollow(known, hello)) {
      refused.remove(hello.node());
      forget(peer -> peer.address().equals(hello.address()) || peer.node().equals(hello.node()));
      Outbound met =
          new Outbound(
              setup,
              hello,
              setup.surroundings().gatewayAt(hello.address(), hello.uid()),
              connect(hello),
              watch(hello));
      peers.put(hello.node(), met);
      setup
          .met()
          .put(
              hello.node(),
              new MetNode(
                  hello.address(),
                  met::isReachable,
                  () -> !met.isLost(),
                  hello.levels().understood()));
      LOG.info("node {} met node {} at {}", setup.self(), hello.node(), hello.address());
    } else if (refused.add(hello.node())) {
      LOG.warn(
          "{} {} at {} is not heard as long as the node at {} answers, which has the same name."
              + " Give each a name of its own",
          hello.isGuest() ? "guest" : "node",
          hello.node(),
          hello.address(),
          known.address());
    }
    return this;
  }

  /**
   * Returns whether {@code hello} comes from the next life of {@code known}, and not from another
   * node with its name. No guest takes the place of a node.
   */
  private static boolean mayFollow(Outbound known, Hello hello) {
    if (hello.isGuest()) {
      return known.isGuest();
    }
    boolean isFree = known.isLost() || known.address().equals(hello.address());
    return known.isGuest() || isFree || known.isSameNodeAs(hello);
  }

  private void forget(Predicate<Outbound> which) {
    List<Outbound> forgotten = peers.values().stream().filter(which).toList();
    peers.values().removeAll(forgotten);
    forgotten.stream()
        .filter(Outbound::isReachable)
        .forEach(peer -> peer.doubt(recipients.values()));
    forgotten.forEach(Outbound::close);
  }

  private void onDuplicate(Hello hello) {
    boolean older = hello.incarnation() < setup.incarnation();
    if (!hello.address().equals(setup.address())) {
      greet(hello.address(), false);
      if (older) {
        setup.onDuplicate().found(hello.address());
      }
    }
  }

  private void greet(String address, boolean wantsReply) {
    Hello hello =
        new Hello(
            setup.cluster(),
            setup.self(),
            setup.directory(),
            setup.incarnation(),
            setup.address(),
            wantsReply,
            setup.isGuest(),
            getContext().getSelf().path().uid(),
            setup.direct().map(DirectPort::access),
            setup.level().levels());
    String path = getContext().getSelf().path().toStringWithoutAddress();
    setup.surroundings().actorAt(address, path).accept(hello);
  }

  private @Nullable DirectConnection connect(Hello hello) {
    Address at = AddressFromURIString.parse(hello.address());
    return setup
        .direct()
        .flatMap(
            port ->
                hello.direct().map(there -> port.connect(hello.node(), at.getHost().get(), there)))
        .orElse(null);
  }

  /** Watches the connection to a node, if that is of use. Returns what ends the watch. */
  private Runnable watch(Hello hello) {
    Address at = AddressFromURIString.parse(hello.address());
    if (!setup.watchConnections() || !at.hasGlobalScope()) {
      return () -> {};
    }
    PeerWatchActor.Setup watched =
        new PeerWatchActor.Setup(
            hello.node(),
            hello.incarnation(),
            InetSocketAddress.createUnresolved(at.getHost().get(), at.getPort().get()),
            setup.seekInterval(),
            setup.seekInterval(),
            getContext().getSelf().unsafeUpcast());
    org.apache.pekko.actor.ActorRef watch =
        Adapter.actorOf(getContext(), PeerWatchActor.props(watched));
    return () -> Adapter.stop(getContext(), watch);
  }
}

package io.troupe.actors.internal.transport;

import io.troupe.actors.internal.transport.history.Clones;
import io.troupe.actors.internal.wire.DuplicateRun;
import io.troupe.actors.internal.wire.Hello;
import io.troupe.actors.internal.wire.OtherVersion;
import io.troupe.actors.internal.wire.RunHistory;
import io.troupe.actors.spi.Duplicate;
import io.troupe.actors.spi.PeerFilter;
import io.troupe.protocols.NodeId;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the node behind each address, and decides whether it is accepted as a peer. */
final class Handshake {
  private static final Logger LOG = LoggerFactory.getLogger(Handshake.class);

  /** The number of addresses that are remembered as reported; further ones are not logged. */
  private static final int MAX_REPORTED = 1_000;

  private static final int MAX_CLONES = 1_000;

  private record Run(String address, long incarnation) {}

  private final GatewaySetup setup;
  private final Peers peers;
  private final Greeter greeter;
  private final Duplicates duplicates;

  /** The addresses that this node's configuration, its discovery or its Pekko Cluster names. */
  private final Set<String> named = new HashSet<>();

  /** The addresses that were greeted and have not answered yet. */
  private final Set<String> unanswered = new HashSet<>();

  /** The addresses of nodes whose rejection was logged. */
  private final Set<String> reported = new HashSet<>();

  /** The ids that were logged as used by two nodes, or on two directories. */
  private final Set<NodeId> reportedIds = new HashSet<>();

  /** The time at which the peers first showed a node to be of a clone; the latest heard last. */
  private final Map<Run, Long> apartSinceNanos = new LinkedHashMap<>();

  Handshake(GatewaySetup setup, Peers peers, Greeter greeter) {
    this.setup = setup;
    this.peers = peers;
    this.greeter = greeter;
    this.duplicates = setup.duplicates();
  }

  /** Greets an address, unless its node is known. */
  void discover(String address) {
    named.add(address);
    boolean isKnown = peers.all().stream().anyMatch(peer -> peer.address().equals(address));
    if (!isKnown && !address.equals(setup.address())) {
      unanswered.add(address);
      greeter.greet(address, true);
    }
  }

  /** Stops looking for a node at an address, unless the configuration names that address. */
  void forget(String address) {
    if (!setup.settings().contactPoints().contains(address)) {
      named.remove(address);
      unanswered.remove(address);
    }
  }

  /**
   * Greets the addresses that have not answered yet, and drops peers that have become unwelcome. A
   * duplicate also greets the peers that still take it for the holder of its id.
   */
  void retry() {
    List.copyOf(peers.all())
        .forEach(peer -> turnAway(peer.hello(), visitor(peer.hello(), /* isClone= */ false)));
    unanswered.forEach(address -> greeter.greet(address, true));
    if (duplicates.own().isPresent()) {
      peers.all().stream().filter(Peer::answers).forEach(greeter::greetAgain);
    }
  }

  /** Returns whether an address is greeted until it answers. */
  boolean isSought(String address) {
    return unanswered.contains(address);
  }

  void onHello(Hello hello) {
    if (!hello.system().equals(setup.identity().cluster())) {
      if (isFirstReport(hello.address())) {
        LOG.warn("ignoring {}: it belongs to cluster {}", hello.address(), hello.system());
      }
      return;
    }
    boolean isNew = peerOf(hello).isEmpty();
    PeerFilter.Visitor visitor = visitor(hello, isNew && isOfClone(hello));
    if (turnAway(hello, visitor)
        || (isNew && setup.filter().defers(visitor, named.contains(hello.address())))) {
      return;
    }
    Optional<String> mismatch = setup.level().mismatch(hello.levels());
    if (mismatch.isPresent()) {
      onOtherLevel(hello, mismatch.get());
      return;
    }
    reported.remove(hello.address());
    if (hello.address().equals(setup.address()) && hello.node().equals(setup.self())) {
      return;
    }
    hello
        .duplicate()
        .filter(run -> run.is(setup.self(), setup.identity().incarnation()))
        .ifPresent(run -> giveWayTo(run.holderAddress()));
    Optional<DuplicateRun> stopped =
        hello.duplicate().filter(run -> run.is(hello.node(), hello.incarnation()));
    if (stopped.isPresent()) {
      onStoppedDuplicate(hello, stopped.get());
    } else if (duplicates.hasStopped(hello)) {
      return; // a late hello from before its stop
    } else if (hello.node().equals(setup.self())) {
      onOwnId(hello);
    } else {
      unanswered.remove(hello.address());
      setup.level().follow(hello.levels().inUse());
      reply(hello);
      accept(hello);
    }
  }

  private void reply(Hello hello) {
    if (hello.wantsReply()) {
      greeter.reply(hello);
    }
  }

  private Optional<Peer> peerOf(Hello hello) {
    return peers
        .get(hello.node())
        .filter(peer -> peer.incarnation() == hello.incarnation() && peer.hasDirectoryOf(hello));
  }

  private static PeerFilter.Visitor visitor(Hello hello, boolean isClone) {
    return new PeerFilter.Visitor(
        hello.node(), hello.address(), hello.incarnation(), hello.says(), hello.refuses(), isClone);
  }

  /**
   * A copy of this node that its own cluster names is a duplicate, of which one must stop. A node
   * that holds no histories of others, such as a guest, goes by those of its peers.
   */
  private boolean isOfClone(Hello hello) {
    if (hello.directory().equals(setup.identity().directory())
        && !hello.address().equals(setup.address())
        && !named.contains(hello.address())) {
      return true;
    }
    List<RunHistory> own = greeter.histories();
    return Clones.areApart(own, hello.histories()) || (own.size() <= 1 && isApartFromPeers(hello));
  }

  /** A silent peer may have restarted, so it counts only if it has run beside the sender. */
  private boolean isApartFromPeers(Hello hello) {
    Run run = new Run(hello.address(), hello.incarnation());
    Long since = apartSinceNanos.remove(run);
    boolean isApart =
        peers.all().stream()
            .filter(peer -> !peer.node().equals(hello.node()))
            .filter(peer -> peer.answers() || (since != null && !peer.isSilentSince(since)))
            .anyMatch(peer -> Clones.areApart(Clones.ofPeer(peer.hello()), hello.histories()));
    if (isApart || since != null) { // a refusal has no histories, and so proves nothing
      apartSinceNanos.put(run, since == null ? setup.surroundings().nanoTime() : since);
    }
    if (apartSinceNanos.size() > MAX_CLONES) {
      apartSinceNanos.remove(apartSinceNanos.keySet().iterator().next());
    }
    return isApart;
  }

  /**
   * Returns whether one of the two nodes turns the other away. Each then tells the other once. A
   * peer that is dropped is greeted on while it is named, as the reason may pass.
   */
  private boolean turnAway(Hello hello, PeerFilter.Visitor visitor) {
    Optional<String> refusal = setup.filter().refusal(visitor);
    if (refusal.isEmpty() && visitor.isClone()) {
      refusal = Optional.of("");
      if (isFirstReport(hello.address())) {
        LOG.error(
            "node {} at {} is turned away: it and this node run on clones of the same disks. Stop"
                + " one of the two clusters",
            hello.node(),
            hello.address());
      }
    }
    if (refusal.isEmpty() && !hello.refuses()) {
      return false;
    }
    peerOf(hello).ifPresent(this::drop);
    if (hello.says().isEmpty()) {
      // It would take a greeting for a welcome.
      unanswered.remove(hello.address());
    }
    if (!hello.refuses() || hello.wantsReply()) {
      refusal.ifPresent(why ->
          greeter.refuse(
              hello, why, /* wantsReply= */ !hello.refuses() && !hello.says().isEmpty()));
    }
    return true;
  }

  private void drop(Peer peer) {
    peers.remove(peer);
    if (named.contains(peer.address())) {
      unanswered.add(peer.address());
    }
  }

  private void accept(Hello hello) {
    Peer known = peers.get(hello.node()).orElse(null);
    boolean isDuplicate =
        known != null
            && !known.address().equals(hello.address())
            && duplicates.runsBeside(hello, known);
    if (known != null && known.incarnation() >= hello.incarnation()) {
      if (known.address().equals(hello.address())) {
        known.onHello();
      }
      warnOfClock(known, hello);
    } else if (known != null && isDuplicate) {
      greeter.tellDuplicate(hello, known.address());
    } else if (known == null || mayReplace(known, hello)) {
      reportedIds.remove(hello.node());
      duplicates.forget(hello.address());
      peers.add(hello);
      LOG.info("node {} met node {} at {}", setup.self(), hello.node(), hello.address());
    } else if (reportedIds.add(hello.node())) {
      LOG.warn(
          "{} {} at {} is ignored as long as the node at {} answers, which has the same id. Give"
              + " each its own troupe.node-id",
          hello.isGuest() ? "guest" : "node",
          hello.node(),
          hello.address(),
          known.address());
    }
  }

  /** Only the time of day orders a node's starts on two data directories. */
  private void warnOfClock(Peer known, Hello ignored) {
    if (!ignored.isGuest()
        && !known.isGuest()
        && !known.hasDirectoryOf(ignored)
        && mayReplace(known, ignored)
        && reportedIds.add(ignored.node())) {
      LOG.warn(
          "node {} at {} is ignored: it has another data directory, and by its clock it has started"
              + " before its last start on the former one. Check its clock, and restart it after"
              + " {}",
          ignored.node(),
          ignored.address(),
          Instant.ofEpochMilli(known.incarnation()));
    }
  }

  /**
   * Returns whether {@code hello} comes from the next incarnation of {@code known}, and not from
   * another node with its id. A guest never replaces a node with replicas, nor does a copy whose
   * original answers.
   */
  private static boolean mayReplace(Peer known, Hello hello) {
    if (hello.isGuest()) {
      return known.isGuest();
    }
    boolean isGone = known.isLost() || known.address().equals(hello.address());
    return known.isGuest() || isGone || (known.hasDirectoryOf(hello) && !known.answers());
  }

  /**
   * Of two nodes with one id, a guest gives way to a regular node, and otherwise the one that
   * started later. The address stays sought, so that the holder keeps hearing the duplicate.
   */
  private void onOwnId(Hello hello) {
    Identity own = setup.identity();
    if (hello.isGuest() == own.isGuest()
        ? hello.incarnation() < own.incarnation()
        : own.isGuest()) {
      giveWayTo(hello.address());
    } else if (duplicates.own().isEmpty()) {
      duplicates.onMet(hello, setup.address());
    }
    reply(hello);
  }

  /** Stops this node's groups for good. All its hellos say so from now on. */
  private void giveWayTo(String holderAddress) {
    boolean isFirst = duplicates.own().isEmpty();
    duplicates.setOwn(new Duplicate(setup.self(), setup.address(), holderAddress));
    if (isFirst) {
      setup.onDuplicate().accept(holderAddress);
    }
  }

  /** A process that has stopped as a duplicate is no peer, and no node gives way to it. */
  private void onStoppedDuplicate(Hello hello, DuplicateRun run) {
    peerOf(hello).ifPresent(this::drop);
    Optional<String> holder =
        hello.node().equals(setup.self())
            ? duplicates.own().map(Duplicate::holderAddress).or(() -> Optional.of(setup.address()))
            : peers.get(hello.node()).map(Peer::address);
    duplicates.onStopped(hello, holder.orElse(run.holderAddress()));
    reply(hello);
  }

  /** Logs the node once, and answers it, so that it can log this one. */
  private void onOtherLevel(Hello hello, String why) {
    if (peers.get(hello.node()).filter(it -> it.incarnation() > hello.incarnation()).isPresent()) {
      return; // a late hello from before its upgrade
    }
    if (isFirstReport(hello.address())) {
      LOG.error(
          "node {}: node {} at {} is ignored. {}",
          setup.self(),
          hello.node(),
          hello.address(),
          why);
    }
    reply(hello);
  }

  /** Logs the node once, and greets it, so that it can log this one. */
  void onOtherVersion(OtherVersion other) {
    if (isFirstReport(other.address())) {
      LOG.error(
          "node {}: the node at {} is ignored. Its Troupe has wire format {}, and this one {}."
              + " Run the same version of Troupe on both",
          setup.self(),
          other.address(),
          other.format(),
          other.ownFormat());
      greeter.greet(other.address(), false);
    }
  }

  private boolean isFirstReport(String address) {
    return reported.size() < MAX_REPORTED && reported.add(address);
  }
}

package io.troupe.actors.internal.transport;

import io.troupe.actors.internal.transport.history.Exchange;
import io.troupe.actors.internal.wire.DirectAccess;
import io.troupe.actors.internal.wire.Envelope;
import io.troupe.actors.internal.wire.Hello;
import io.troupe.actors.internal.wire.HistoryNews;
import io.troupe.actors.internal.wire.Item;
import io.troupe.actors.internal.wire.SharedRound;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.support.Beat;
import io.troupe.protocols.support.Reachability;
import io.troupe.protocols.support.Support;
import io.troupe.protocols.support.SupportTiming;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One incarnation of another node, and the items that wait to be sent to it. Belongs to the
 * gateway; other threads also send and receive its heartbeats.
 */
final class Peer {
  private static final Logger LOG = LoggerFactory.getLogger(Peer.class);

  /** The number of unanswered hellos, one in each seek interval, after which the node is lost. */
  private static final int MAX_UNANSWERED = 4;

  /** More beats than these between two checks of the peer mean that this node itself has paused. */
  private static final int STALL_BEATS = 3;

  private final GatewaySetup setup;
  private final Hello hello;
  private final PeerConnections links;
  private final SupportTiming timing;
  private final Support support;
  private final Reachability reachability;
  private final PeerRounds rounds = new PeerRounds();
  private final BeatPace pace;
  private final PeerSilence silence;

  /** Empty if one of the two nodes is a guest, which keeps nothing. */
  private final @Nullable Exchange exchange;

  private List<Item> items = new ArrayList<>();
  private int bytes;
  private volatile long heardNanos;
  private volatile int unanswered;

  /** The count of the latest beat that was sent, and of the latest that the node has answered. */
  private volatile long sentBeat;

  private volatile long answeredBeat;

  /** The answer to a later beat than this one shows that the node is not lost. */
  private volatile long doubtedBeat;

  /** Belongs to the {@link BeatActor}. */
  private long watchedNanos;

  /** Makes the peer that has sent {@code hello}. */
  Peer(GatewaySetup setup, Hello hello, PeerConnections links) {
    this.setup = setup;
    this.hello = hello;
    this.links = links;
    long now = setup.surroundings().nanoTime();
    this.timing = setup.settings().timing().agreedWith(hello.timing());
    this.support = setup.support().meet(hello.node(), timing.lease().toNanos(), now);
    this.pace = new BeatPace(timing, now);
    this.silence = new PeerSilence(timing.lease());
    boolean isOfGuest = hello.isGuest() || setup.identity().isGuest();
    this.exchange = isOfGuest ? null : setup.staleDisks().meet(hello);
    this.watchedNanos = now;
    this.reachability = new Reachability(support, STALL_BEATS * timing.beat().toNanos(), now);
    heard();
  }

  /** Returns the hello by which the node was met. */
  Hello hello() {
    return hello;
  }

  NodeId node() {
    return hello.node();
  }

  String address() {
    return hello.address();
  }

  /** Returns the uid of the node's gateway. */
  int uid() {
    return hello.uid();
  }

  /** Returns the node's direct port, if that takes hellos. */
  Optional<DirectAccess> direct() {
    return hello.direct();
  }

  boolean isGuest() {
    return hello.isGuest();
  }

  long incarnation() {
    return hello.incarnation();
  }

  /** Returns whether {@code other} comes from the same data directory. */
  boolean hasDirectoryOf(Hello other) {
    return hello.directory().equals(other.directory());
  }

  /** Returns whether the node accepts a compatibility level. */
  boolean understands(int level) {
    return hello.levels().understood() >= level;
  }

  /** Returns the beat and the lease that the two nodes use with each other. */
  SupportTiming timing() {
    return timing;
  }

  /** Sends a heartbeat, which asks for support, unless a node with so many peers can spare it. */
  void beat(int peers, long nowNanos) {
    if (pace.takeBeat(peers, links.takeUse(), nowNanos)) {
      Beat beat = support.beat(nowNanos);
      sentBeat = beat.count();
      send(List.of(), Optional.of(beat), rounds.repeated());
    }
    watchLinks(nowNanos);
  }

  /** A pause of this node does not count as the other's silence: its answers may wait unread. */
  private void watchLinks(long nowNanos) {
    long nanos = Math.min(nowNanos - watchedNanos, STALL_BEATS * timing.beat().toNanos());
    watchedNanos = nowNanos;
    if (links.artery().takeAnswer()) {
      silence.onArteryAnswer();
    }
    switch (silence.pass(nanos, answeredBeat, links.hasDirect())) {
      case REPLACE_DIRECT -> links.replaceDirect();
      case REPLACE_ALL -> links.replaceAll();
      case CHECK_THE_REST -> links.artery().doubt();
      case NOTHING -> {}
    }
    if (isReachable()) {
      links.artery().pass(nanos);
    } else {
      links.artery().passUnreachable(nanos);
    }
  }

  /** Takes a heartbeat. */
  void onBeat(Beat beat, long nowNanos) {
    heardNanos = nowNanos;
    support.onBeat(beat, timing.lease().toNanos(), pace.usualGapNanos(), nowNanos);
    if (beat.heard() > answeredBeat && beat.heard() <= sentBeat) {
      answeredBeat = beat.heard();
      if (unanswered > 0 && beat.heard() > doubtedBeat) {
        unanswered = 0;
        links.artery().setRefused(false);
      }
    }
  }

  /** Takes the histories of an envelope; returns whether its Raft messages may be delivered. */
  boolean onHistories(Optional<HistoryNews> news) {
    return exchange == null || news.isEmpty() || setup.staleDisks().receive(exchange, news.get());
  }

  /** Returns whether the recipients were last told that the node is reachable. */
  boolean isReachable() {
    return reachability.isReachable();
  }

  /** Returns whether {@link #reportReachability} may have a change to report. Thread-safe. */
  boolean mayHaveChanged(long nowNanos) {
    return reachability.needsLook(nowNanos);
  }

  /** Tells the recipients if the support between the two nodes has changed. */
  void reportReachability(Recipients recipients, long nowNanos) {
    reachability.look(
        nowNanos,
        () -> recipients.reachable(node()),
        () -> {
          LOG.info(
              "node {}: node {} is silent, or does not hear this one: its groups get other leaders",
              setup.self(),
              node());
          recipients.unreachable(node());
        });
  }

  /** Tells the recipients that the node may have died. */
  void suspect(Recipients recipients) {
    reachability.doubt();
    recipients.unreachable(node());
  }

  /** Records that a message of the node has arrived. */
  void heard() {
    heardNanos = setup.surroundings().nanoTime();
  }

  /** Returns whether the node was heard within its lease, and no connection was reset since. */
  boolean answers() {
    return !isLost() && !isSilentSince(setup.surroundings().nanoTime() - timing.lease().toNanos());
  }

  boolean isSilentSince(long nanos) {
    return heardNanos - nanos < 0;
  }

  /** Returns the count of the latest beat that was sent to the node. */
  long sentBeat() {
    return sentBeat;
  }

  /** Returns the count of the latest beat that the node has answered. */
  long answeredBeat() {
    return answeredBeat;
  }

  /** Records another hello of the same incarnation. */
  void onHello() {
    links.artery().setRefused(false);
    unanswered = 0;
    heard();
  }

  /** Counts a hello that was sent to the node. Returns whether that makes it lost. */
  boolean countUnanswered() {
    if (isLost()) {
      return false;
    }
    doubtedBeat = sentBeat;
    int count = unanswered + 1;
    unanswered = count;
    return isLost();
  }

  /** Counts the node as lost until its next hello, or until it answers a new beat. */
  void onReset() {
    doubtedBeat = sentBeat;
    unanswered = MAX_UNANSWERED;
    links.artery().setRefused(true);
  }

  /** Returns whether the node's machine refuses connections to its port. */
  boolean isRefused() {
    return links.artery().isRefused();
  }

  boolean isLost() {
    return unanswered == MAX_UNANSWERED;
  }

  /** Adds an item to the next envelope. If it does not fit, the waiting items are sent first. */
  void add(Item item) {
    int size = item.encodedBytesAtMost();
    if (!items.isEmpty() && bytes + size > setup.settings().maxEnvelopeBytes()) {
      flush();
    }
    items.add(item);
    bytes += size;
  }

  PeerRounds rounds() {
    return rounds;
  }

  void flush() {
    if (!items.isEmpty() || rounds.hasSomethingToSend()) {
      links.noteUse();
      send(items, Optional.empty(), rounds.take(this::givenSupport));
      items = new ArrayList<>();
      bytes = 0;
    }
  }

  private long givenSupport() {
    return setup.support().given(node(), setup.surroundings().nanoTime());
  }

  /** Returns whether a bulk connection to the node is open. Thread-safe. */
  boolean hasBulkConnection() {
    return links.hasBulk();
  }

  /** Sends an item over the bulk connection, or else runs {@code otherWay}. Thread-safe. */
  void sendInBulk(Item item, Runnable onArrived, Runnable otherWay) {
    envelopeOf(List.of(item), Optional.empty(), SharedRound.NONE)
        .ifPresent(envelope -> links.sendInBulk(envelope, onArrived, otherWay));
  }

  private void send(List<Item> what, Optional<Beat> beat, SharedRound round) {
    envelopeOf(what, beat, round).ifPresent(links::send);
  }

  private Optional<Envelope> envelopeOf(List<Item> what, Optional<Beat> beat, SharedRound round) {
    int level = setup.level().level();
    if (!understands(level)) {
      return Optional.empty(); // the level has risen while the node was lost
    }
    long incarnation = setup.identity().incarnation();
    Optional<HistoryNews> news = Optional.ofNullable(exchange).map(setup.staleDisks()::newsFor);
    return Optional.of(
        new Envelope(setup.self(), incarnation, node(), what, beat, level, round, news));
  }

  /** Ends the connections to the node. */
  void close() {
    links.close();
  }
}

package io.troupe.actors.internal.transport;

import io.troupe.actors.internal.transport.direct.DirectConnection;
import io.troupe.actors.internal.wire.Envelope;
import io.troupe.actors.internal.wire.Hello;
import io.troupe.actors.internal.wire.Item;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.support.Beat;
import io.troupe.protocols.support.Reachability;
import io.troupe.protocols.support.Support;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One life of another node, and what is on its way there. Belongs to the gateway; beats are sent
 * and taken by others, too.
 */
final class Outbound {
  private static final Logger LOG = LoggerFactory.getLogger(Outbound.class);

  /** So many greetings without an answer, one a seek interval, and the node counts as lost. */
  private static final int GREETINGS_IN_VAIN = 4;

  private final GatewayActor.Setup setup;
  private final Hello hello;
  private final ActorRef<Object> gateway;
  private final @Nullable DirectConnection direct;
  private final Runnable unwatch;
  private List<Item> items = new ArrayList<>();
  private int bytes;
  private final Support support;
  private final Reachability reachability;
  private volatile long heardNanos;
  private volatile int greetingsInVain;

  /**
   * A node that introduced itself.
   *
   * @param gateway that node's
   * @param direct the better way there, if there is one
   * @param unwatch ends what watches the connection to it
   */
  Outbound(
      GatewayActor.Setup setup,
      Hello hello,
      ActorRef<Object> gateway,
      @Nullable DirectConnection direct,
      Runnable unwatch) {
    this.setup = setup;
    this.hello = hello;
    this.gateway = gateway;
    this.direct = direct;
    this.unwatch = unwatch;
    long now = setup.surroundings().nanoTime();
    this.support = setup.support().meet(hello.node(), now);
    this.reachability = new Reachability(support, GatewayActor.STALL.toNanos(), now);
    heard();
  }

  /** Asks for support. */
  void beat(long nowNanos) {
    send(List.of(), Optional.of(support.beat(nowNanos)));
  }

  void onBeat(Beat beat, long nowNanos) {
    heardNanos = nowNanos;
    support.onBeat(beat, nowNanos);
  }

  /** Returns whether recipients were last told that the node is reachable. */
  boolean isReachable() {
    return reachability.isReachable();
  }

  /** Returns whether something may have changed between the two nodes. Any thread may ask. */
  boolean needsLook(long nowNanos) {
    return reachability.needsLook(nowNanos);
  }

  /** Tells {@code recipients} what has changed between the two nodes. */
  void tell(Collection<Recipient> recipients, long nowNanos) {
    reachability.look(
        nowNanos,
        () -> recipients.forEach(recipient -> recipient.reachable(node())),
        () -> {
          LOG.info(
              "node {}: node {} is silent, or does not hear this one: its groups get other leaders",
              setup.self(),
              node());
          recipients.forEach(recipient -> recipient.unreachable(node()));
        });
  }

  /** The recipients are told that the node may have died. */
  void doubt(Collection<Recipient> recipients) {
    reachability.doubt();
    recipients.forEach(recipient -> recipient.unreachable(node()));
  }

  NodeId node() {
    return hello.node();
  }

  String address() {
    return hello.address();
  }

  /** Returns whether {@code other} comes from the same data directory. */
  boolean isSameNodeAs(Hello other) {
    return hello.directory().equals(other.directory());
  }

  /** Returns whether the node accepts a compatibility level. */
  boolean understands(int level) {
    return hello.levels().understood() >= level;
  }

  boolean isGuest() {
    return hello.isGuest();
  }

  long incarnation() {
    return hello.incarnation();
  }

  /** Makes the direct connection anew, as nothing that is sent there arrives. */
  void reconnect() {
    if (direct != null) {
      direct.renew();
    }
  }

  /** Ends the connections to the node. */
  void close() {
    if (direct != null) {
      direct.close();
    }
    unwatch.run();
  }

  void heard() {
    heardNanos = setup.surroundings().nanoTime();
  }

  /** The node introduced itself: it is there. */
  void greeted() {
    greetingsInVain = 0;
    heard();
  }

  /** The node is to introduce itself again. Returns whether it is lost from now on. */
  boolean greetedInVain() {
    if (isLost()) {
      return false;
    }
    int greetings = greetingsInVain + 1;
    greetingsInVain = greetings;
    return isLost();
  }

  /** Nothing is expected of the node until it introduces itself again. */
  void lose() {
    greetingsInVain = GREETINGS_IN_VAIN;
  }

  boolean isLost() {
    return greetingsInVain == GREETINGS_IN_VAIN;
  }

  boolean isSilentSince(long nanos) {
    return heardNanos - nanos < 0;
  }

  /** Takes an item along; what does not fit with it leaves before. */
  void add(Item item) {
    int size = item.encodedBytesAtMost();
    if (!items.isEmpty() && bytes + size > setup.maxEnvelopeBytes()) {
      flush();
    }
    items.add(item);
    bytes += size;
  }

  void flush() {
    if (!items.isEmpty()) {
      send(items, Optional.empty());
      items = new ArrayList<>();
      bytes = 0;
    }
  }

  private void send(List<Item> what, Optional<Beat> beat) {
    int level = setup.level().level();
    if (!understands(level)) {
      return; // the level rose while the node counted as lost
    }
    Envelope envelope =
        new Envelope(setup.self(), setup.incarnation(), hello.node(), what, beat, level);
    if (direct == null || !direct.send(envelope)) {
      gateway.tell(envelope);
    }
  }
}

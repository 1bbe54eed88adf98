package io.troupe.testkit.multijvm;

import java.time.Duration;
import java.util.List;

/**
 * The traffic from one node to another: one direction between the two. A fault is in effect when
 * its method returns, and lasts until it is changed or {@link #heal} is called. A link can be slow
 * and cut at once. Thread-safe.
 */
public final class Link {
  private final String from;
  private final String to;
  private final Traffic traffic = new Traffic();
  private final ProxyLoop loop;

  Link(String from, String to, ProxyLoop loop) {
    this.from = from;
    this.to = to;
    this.loop = loop;
  }

  public String from() {
    return from;
  }

  public String to() {
    return to;
  }

  Traffic traffic() {
    return traffic;
  }

  /**
   * Blocks all traffic. Connections stay open, and new ones seem to open, but nothing arrives.
   * After {@link #heal}, what was sent meanwhile arrives, unless its connection has been closed by
   * then.
   */
  public void cut() {
    loop.call(() -> traffic.become(Traffic.Passage.CUT));
  }

  /**
   * Blocks all traffic as a real partition does. Unlike after a {@link #cut}, a connection that has
   * sent something meanwhile stays silent beyond {@link #heal}, until TCP would repeat the packet:
   * after 0.2 s, and then at intervals that double up to two minutes. Connections that are opened
   * after {@link #heal} pass at once.
   */
  public void losePackets() {
    loop.call(() -> traffic.become(Traffic.Passage.LOSING));
  }

  /**
   * Silences the connections that {@code from} has opened to {@code to}, in both directions, as a
   * firewall does that has forgotten them. Neither end is told, and {@link #heal} does not bring
   * them back. New connections pass.
   */
  public void forget() {
    loop.call(() -> loop.forget(List.of(this)));
  }

  /** Resets the connections that {@code from} has opened to {@code to}, and new ones at once. */
  public void refuse() {
    loop.call(() -> {
      traffic.become(Traffic.Passage.REFUSED);
      loop.reset(traffic);
    });
  }

  /** Resets the connections that {@code from} has opened to {@code to}, once; new ones are fine. */
  public void drop() {
    loop.call(() -> loop.reset(traffic));
  }

  /**
   * Does what {@link #drop} does if this link is cut. Otherwise it resets only the connections that
   * are forgotten or lose packets, and only for {@code from}. A node that ends needs this, as it
   * may wait for the other side to close its connections.
   */
  public void dropIfCut() {
    loop.call(() -> {
      if (traffic.flows()) {
        loop.over(traffic).forEach(Connection::releaseIfSilent);
      } else {
        loop.reset(traffic);
      }
    });
  }

  /**
   * Delays all traffic.
   *
   * @param delay exact to a few milliseconds; zero for none
   */
  public void delay(Duration delay) {
    if (delay.isNegative()) {
      throw new IllegalArgumentException("the delay must not be negative: " + delay);
    }
    loop.call(() -> traffic.delay(delay.toNanos()));
  }

  /**
   * Limits the bandwidth of all connections together.
   *
   * @param bytesPerSecond at least 1
   */
  public void throttle(long bytesPerSecond) {
    if (bytesPerSecond < 1) {
      throw new IllegalArgumentException(
          "a throttle of " + bytesPerSecond + " bytes/s: use at least 1, or cut the link");
    }
    loop.call(() -> traffic.throttle(bytesPerSecond, System.nanoTime()));
  }

  /** Ends every cut, loss of packets, refusal, delay and throttle. */
  public void heal() {
    loop.call(traffic::heal);
  }

  /**
   * Returns how many bytes have arrived so far; by it a test can tell that a link is used, or cut.
   */
  public long carriedBytes() {
    loop.call(() -> {}); // whatever has arrived has been counted now
    return traffic.carriedBytes();
  }

  @Override
  public String toString() {
    return from + " -> " + to;
  }
}

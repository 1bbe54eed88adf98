package io.troupe.actors.internal.transport.direct;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The IP addresses at which another node may be: that of its host name, and that from which its
 * last hello came. The two differ after the node has moved, until all caches have forgotten the old
 * address. They also differ behind NAT, so neither is relied on. Thread-safe.
 */
public final class PeerHost {
  private static final Pattern IP_ADDRESS = Pattern.compile("[0-9.]+|.*:.*");

  private static final Logger LOG = LoggerFactory.getLogger(PeerHost.class);

  /** The time between two trials of TLS with a node that does not answer. */
  private static final long TRIAL_NANOS = Duration.ofSeconds(5).toNanos();

  /** A failed handshake that is not repeated in this time is forgotten. */
  private static final long FAILURE_NANOS = 4 * TRIAL_NANOS;

  private final String name;
  private final Resolver resolver;
  private @Nullable CompletableFuture<?> lookUp;
  private @Nullable InetAddress resolved;
  private @Nullable InetAddress source;
  private @Nullable InetAddress failed;
  private @Nullable InetAddress connected;
  private long incarnation;
  private @Nullable String handshakeFailure;
  private long failedNanos;
  private long triedNanos = System.nanoTime();

  PeerHost(String name, Resolver resolver) {
    this.name = name;
    this.resolver = resolver;
  }

  /** Returns the name, which TLS checks whatever the address is. */
  public String name() {
    return name;
  }

  /** Notes that the node runs in an incarnation. What is known of earlier ones no longer counts. */
  public synchronized void met(long newIncarnation) {
    if (newIncarnation > incarnation) {
      incarnation = newIncarnation;
      source = null;
      failed = null;
      connected = null;
    }
  }

  /** Notes where a hello of the node came from. */
  synchronized void greetedFrom(InetAddress address, long ofIncarnation) {
    met(ofIncarnation);
    if (ofIncarnation == incarnation && !IP_ADDRESS.matcher(name).matches()) {
      source = address;
    }
  }

  /**
   * Resolves the name again, unless that is still under way. If it fails, the name keeps its last
   * address.
   */
  synchronized CompletionStage<?> resolve() {
    if (lookUp == null || lookUp.isDone()) {
      lookUp = resolver.resolve(name).thenAccept(this::onResolved).toCompletableFuture();
    }
    return lookUp;
  }

  private synchronized void onResolved(InetAddress address) {
    resolved = address;
  }

  /** Returns the addresses to try, the best first. A hello from loopback has passed a sidecar. */
  synchronized List<InetAddress> addresses() {
    boolean isOfSidecar =
        source != null
            && source.isLoopbackAddress()
            && (resolved == null || !resolved.isLoopbackAddress());
    InetAddress greeted = isOfSidecar ? null : source;
    Stream<@Nullable InetAddress> both =
        Objects.equals(greeted, failed)
            ? Stream.of(resolved, greeted)
            : Stream.of(greeted, resolved);
    return both.flatMap(Stream::ofNullable).distinct().toList();
  }

  synchronized void onConnected(InetAddress address) {
    connected = address;
    handshakeFailure = null;
  }

  /** Notes that an address has led nowhere, so that the next attempt takes the other one. */
  synchronized void onFailed(InetAddress address) {
    failed = address;
  }

  /** Returns the address of the last connection, if the name does not lead there. */
  public synchronized Optional<InetAddress> movedTo() {
    return Optional.ofNullable(connected).filter(address -> !address.equals(resolved));
  }

  /** Returns whether it is time to try TLS with a node that does not answer. */
  synchronized boolean takeTrial() {
    boolean isDue = System.nanoTime() - triedNanos >= TRIAL_NANOS;
    if (isDue) {
      triedNanos = System.nanoTime();
    }
    return isDue;
  }

  synchronized void onHandshakeFailed(Throwable failure) {
    if (handshakeFailure().isEmpty()) {
      handshakeFailure = Tls.describe(failure);
      LOG.warn(
          "the TLS handshake with {} fails: {}. Check the certificates and the trust stores of both"
              + " nodes",
          name,
          handshakeFailure);
    }
    failedNanos = System.nanoTime();
  }

  /** Returns why handshakes of TLS with the node fail, if they do. */
  synchronized Optional<String> handshakeFailure() {
    return Optional.ofNullable(handshakeFailure)
        .filter(it -> System.nanoTime() - failedNanos < FAILURE_NANOS);
  }
}

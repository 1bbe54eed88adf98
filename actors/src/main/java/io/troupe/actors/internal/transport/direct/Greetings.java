package io.troupe.actors.internal.transport.direct;

import io.troupe.actors.internal.wire.DirectAccess;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Sends each hello on a new connection, to each address that its receiver may have. Hellos are sent
 * when other connections are in doubt, and a new one cannot be stuck. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a hello may be lost
final class Greetings {
  /** The least time between two hellos that reach a target. Each may cost a handshake of TLS. */
  private static final int PAUSE_MILLIS = 2_000;

  private record Target(InetAddress address, DirectAccess access) {}

  private final Dialer dialer;

  /**
   * The targets to which a hello is on its way, or has just gone. Belongs to the dialer's thread.
   */
  private final Set<Target> underWay = new HashSet<>();

  Greetings(Dialer dialer) {
    this.dialer = dialer;
  }

  void send(PeerHost host, DirectAccess there, byte[] hello) {
    dialer.locate(
        host, addresses -> addresses.forEach(it -> send(host, new Target(it, there), hello)));
  }

  /**
   * The receiver closes the connection when it has read the hello. Closing first could reset it,
   * and so discard the hello, if TLS has sent bytes that were not read here.
   */
  private void send(PeerHost host, Target target, byte[] hello) {
    if (!underWay.add(target)) {
      return;
    }
    AtomicBoolean isSent = new AtomicBoolean();
    dialer.dial(
        host,
        target.address(),
        target.access(),
        /* needsAnswer= */ false,
        channel -> {
          isSent.set(true);
          channel.writeAndFlush(channel.frameOf(hello));
          dialer.after(
              PAUSE_MILLIS,
              () -> {
                channel.closeAtOnce();
                underWay.remove(target);
              });
        },
        why -> {
          if (!isSent.get()) {
            underWay.remove(target);
          }
        });
  }
}

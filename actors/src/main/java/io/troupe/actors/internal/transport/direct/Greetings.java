package io.troupe.actors.internal.transport.direct;

import io.troupe.actors.internal.wire.DirectAccess;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.Set;

/**
 * Sends each hello on a new connection, to each address that its receiver may have. Hellos are sent
 * when other connections are in doubt, and a new one cannot be stuck. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a hello may be lost
final class Greetings {
  private record Target(InetAddress address, DirectAccess access) {}

  private final Dialer dialer;

  /** At most one hello is on its way to a target. Belongs to Netty's thread. */
  private final Set<Target> underWay = new HashSet<>();

  Greetings(Dialer dialer) {
    this.dialer = dialer;
  }

  void send(PeerHost host, DirectAccess there, byte[] hello) {
    dialer.locate(
        host, addresses -> addresses.forEach(it -> send(host, new Target(it, there), hello)));
  }

  private void send(PeerHost host, Target target, byte[] hello) {
    if (underWay.add(target)) {
      dialer.dial(
          host,
          target.address(),
          target.access(),
          channel ->
              channel
                  .writeAndFlush(channel.frameOf(hello))
                  .addListener(written -> closeSoon(channel)),
          why -> underWay.remove(target));
    }
  }

  /**
   * The receiver closes the connection when it has read the hello. Closing first could reset it,
   * and so discard the hello, if TLS has sent bytes that were not read here.
   */
  private void closeSoon(OutgoingChannel channel) {
    dialer.after(1_000, channel::closeAtOnce);
  }
}

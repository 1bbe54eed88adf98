package io.troupe.actors.internal.transport;

import com.typesafe.config.Config;
import io.troupe.actors.internal.pekko.ActorUid;
import io.troupe.actors.internal.transport.direct.DirectPort;
import io.troupe.actors.internal.wire.Hello;
import io.troupe.actors.internal.wire.Levels;
import java.util.Optional;
import org.apache.pekko.actor.ActorPath;

/**
 * Sends this node's {@link Hello}, by actor selection where that is allowed.
 *
 * <p>Artery's {@code untrusted-mode} drops selections, so in that mode hellos go to references. The
 * one without a uid is the last resort: Artery's compression can bind it to no actor for good, if
 * it was used before the other gateway started. That gateway's own hello then tells the uid.
 */
final class Greeter {
  /** A release that knows no refusals lacks this level, and so ignores the sender and logs that. */
  static final Levels OF_REFUSALS = new Levels(5, 5);

  private final GatewaySetup setup;
  private final ActorPath gateway;
  private final boolean maySelect;

  /**
   * @param gateway the path of this node's gateway
   * @param system the configuration of the ActorSystem
   */
  Greeter(GatewaySetup setup, ActorPath gateway, Config system) {
    this.setup = setup;
    this.gateway = gateway;
    this.maySelect = !system.getBoolean("pekko.remote.artery.untrusted-mode");
  }

  /** Greets whatever node runs at an address. */
  void greet(String address, boolean wantsReply) {
    send(address, ActorUid.ANY, wantsReply);
  }

  /** Asks a peer for a hello, or the node that has taken its address. */
  void greetAgain(Peer peer) {
    send(peer.address(), ActorUid.ANY, true);
    if (!maySelect) {
      send(peer.address(), peer.uid(), true);
    }
  }

  void reply(Hello hello) {
    send(hello.address(), hello.uid(), false);
  }

  /** Turns the sender of a hello away. It gets no access to this node's port. */
  void refuse(Hello other, String why, boolean wantsReply) {
    Identity self = setup.identity();
    deliver(
        other.address(),
        other.uid(),
        new Hello(
            self.cluster(),
            self.node(),
            self.directory(),
            self.incarnation(),
            setup.address(),
            wantsReply,
            self.isGuest(),
            ActorUid.of(gateway),
            Optional.empty(),
            OF_REFUSALS,
            setup.settings().timing(),
            why,
            true));
  }

  private void send(String address, int uid, boolean wantsReply) {
    Identity self = setup.identity();
    Hello hello =
        new Hello(
            self.cluster(),
            self.node(),
            self.directory(),
            self.incarnation(),
            setup.address(),
            wantsReply,
            self.isGuest(),
            ActorUid.of(gateway),
            setup.direct().map(DirectPort::access),
            setup.level().levels(),
            setup.settings().timing(),
            setup.filter().introduction(),
            false);
    deliver(address, uid, hello);
  }

  private void deliver(String address, int uid, Hello hello) {
    if (maySelect) {
      setup.surroundings().actorAt(address, gateway.toStringWithoutAddress()).accept(hello);
    } else {
      setup.surroundings().gatewayAt(address, uid).tell(hello);
    }
  }
}

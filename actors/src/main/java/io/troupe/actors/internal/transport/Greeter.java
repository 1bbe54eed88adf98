package io.troupe.actors.internal.transport;

import com.typesafe.config.Config;
import io.troupe.actors.internal.pekko.ActorUid;
import io.troupe.actors.internal.transport.direct.DirectPort;
import io.troupe.actors.internal.wire.DirectAccess;
import io.troupe.actors.internal.wire.DuplicateRun;
import io.troupe.actors.internal.wire.Hello;
import io.troupe.actors.internal.wire.Levels;
import io.troupe.actors.internal.wire.RunHistory;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.ActorPath;

/**
 * Sends this node's {@link Hello}: to the direct port of a node if that is known, and always
 * through Artery.
 */
final class Greeter {
  /** Stands in a refusal in place of its sender's levels, so that nobody follows those. */
  static final Levels OF_REFUSALS = new Levels(5, 5);

  private final GatewaySetup setup;
  private final ActorPath gateway;
  private final HelloDelivery delivery;

  /**
   * @param gateway the path of this node's gateway
   * @param system the configuration of the ActorSystem
   */
  Greeter(GatewaySetup setup, ActorPath gateway, Config system) {
    this.setup = setup;
    this.gateway = gateway;
    this.delivery = new HelloDelivery(setup.surroundings(), gateway, system);
  }

  /** Greets whatever node runs at an address. */
  void greet(String address, boolean wantsReply) {
    setup.direct().ifPresent(port -> port.tryHandshake(address));
    send(address, ActorUid.ANY, wantsReply);
  }

  /** Asks a peer for a hello, or the node that has taken its address. */
  void greetAgain(Peer peer) {
    if (peer.isLost()) {
      setup.direct().ifPresent(port -> port.tryHandshake(peer.address()));
    }
    peer.direct().ifPresent(port -> greetDirectly(peer.address(), port, true));
    send(peer.address(), ActorUid.ANY, true);
    if (!delivery.maySelect()) {
      send(peer.address(), peer.uid(), true);
    }
  }

  void reply(Hello hello) {
    hello.direct().ifPresent(port -> greetDirectly(hello.address(), port, false));
    send(hello.address(), hello.uid(), false);
  }

  /** Greets the one incarnation of a node that has told this node of its direct port. */
  void greetDirectly(String address, DirectAccess there, boolean wantsReply) {
    setup.direct().ifPresent(port -> port.greet(port.hostOf(address), there, hello(wantsReply)));
  }

  /** Turns the sender of a hello away. It gets no access to this node's port. */
  void refuse(Hello other, String why, boolean wantsReply) {
    delivery.send(
        other.address(), other.uid(), hello(wantsReply, why, /* refuses= */ true, ownRun()));
  }

  /** Tells the sender of a hello to stop, as another node holds its id. */
  void tellDuplicate(Hello other, String holderAddress) {
    DuplicateRun run = new DuplicateRun(other.node(), other.incarnation(), holderAddress);
    delivery.send(other.address(), other.uid(), hello(false, Optional.of(run)));
  }

  private void send(String address, int uid, boolean wantsReply) {
    delivery.send(address, uid, hello(wantsReply));
  }

  private Hello hello(boolean wantsReply) {
    return hello(wantsReply, ownRun());
  }

  private Hello hello(boolean wantsReply, Optional<DuplicateRun> duplicate) {
    return hello(wantsReply, setup.filter().introduction(), /* refuses= */ false, duplicate);
  }

  private Hello hello(
      boolean wantsReply, String says, boolean refuses, Optional<DuplicateRun> duplicate) {
    Identity self = setup.identity();
    return new Hello(
        self.cluster(),
        self.node(),
        self.directory(),
        self.incarnation(),
        setup.address(),
        wantsReply,
        self.isGuest(),
        ActorUid.of(gateway),
        refuses ? Optional.empty() : setup.direct().map(DirectPort::access),
        refuses ? OF_REFUSALS : setup.level().levels(),
        setup.settings().timing(),
        says,
        refuses,
        refuses ? List.of() : histories(),
        duplicate);
  }

  /** Returns this run, if it has stopped as a duplicate. */
  private Optional<DuplicateRun> ownRun() {
    long incarnation = setup.identity().incarnation();
    return setup
        .duplicates()
        .own()
        .map(own -> new DuplicateRun(own.node(), incarnation, own.holderAddress()));
  }

  /** Returns the histories that this node's hellos have. */
  List<RunHistory> histories() {
    return setup.identity().isGuest() ? List.of() : setup.staleDisks().historiesForHello();
  }
}

package io.troupe.actors.internal.transport;

import com.typesafe.config.Config;
import io.troupe.actors.internal.wire.Hello;
import io.troupe.actors.spi.Surroundings;
import org.apache.pekko.actor.ActorPath;

/**
 * Takes a {@link Hello} to another gateway through Artery, by actor selection where that is
 * allowed.
 *
 * <p>Artery's {@code untrusted-mode} drops selections, so in that mode hellos go to references. The
 * one without a uid is the last resort: Artery's compression can bind it to no actor for good, if
 * it was used before the other gateway started. That gateway's own hello then tells the uid.
 *
 * @param gateway the path of this node's gateway
 */
record HelloDelivery(Surroundings surroundings, ActorPath gateway, boolean maySelect) {
  /**
   * @param system the configuration of the ActorSystem
   */
  HelloDelivery(Surroundings surroundings, ActorPath gateway, Config system) {
    this(surroundings, gateway, !system.getBoolean("pekko.remote.artery.untrusted-mode"));
  }

  void send(String address, int uid, Hello hello) {
    if (maySelect) {
      surroundings.actorAt(address, gateway.toStringWithoutAddress()).accept(hello);
    } else {
      surroundings.gatewayAt(address, uid).tell(hello);
    }
  }
}

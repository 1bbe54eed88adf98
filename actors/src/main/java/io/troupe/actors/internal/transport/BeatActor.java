package io.troupe.actors.internal.transport;

import io.troupe.actors.spi.Surroundings;
import java.time.Duration;
import java.util.Collection;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Tells the other nodes again and again that this one lives. It has neither the gateway's mailbox
 * nor its threads: a node that is only busy must not seem dead.
 */
final class BeatActor {
  /** The dispatcher of Pekko's own heartbeats. */
  static final DispatcherSelector DISPATCHER =
      DispatcherSelector.fromConfig("pekko.actor.internal-dispatcher");

  private record Beat() {}

  private BeatActor() {}

  /**
   * @param peers those who are told; others may change them meanwhile
   * @param gateway is woken only if the support of one of them has changed
   */
  static Behavior<?> create(
      Collection<Outbound> peers,
      Duration interval,
      Surroundings surroundings,
      ActorRef<Object> gateway) {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(new Beat(), interval);
          return Behaviors.receiveMessage(
              beat -> {
                long now = surroundings.nanoTime();
                peers.forEach(peer -> peer.beat(now));
                if (peers.stream().anyMatch(peer -> peer.needsLook(now))) {
                  gateway.tell(new GatewayCommand.Look());
                }
                return Behaviors.same();
              });
        });
  }
}

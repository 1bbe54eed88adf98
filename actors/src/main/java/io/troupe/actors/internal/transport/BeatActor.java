package io.troupe.actors.internal.transport;

import io.troupe.actors.spi.Surroundings;
import java.time.Duration;
import java.util.Collection;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Sends the node's heartbeats. It shares neither the gateway's mailbox nor its threads: a node that
 * is only busy must not seem dead.
 */
final class BeatActor {
  /** The time between two heartbeats. */
  static final Duration INTERVAL = Duration.ofMillis(100);

  /** A longer time between two checks of the peers means that this node itself has paused. */
  static final Duration STALL = INTERVAL.multipliedBy(3);

  /** The dispatcher of Pekko's own heartbeats. */
  static final DispatcherSelector DISPATCHER =
      DispatcherSelector.fromConfig("pekko.actor.internal-dispatcher");

  private record Beat() {}

  private BeatActor() {}

  /**
   * @param peers get the heartbeats; the gateway changes them concurrently
   * @param gateway is woken only if the support of one of them has changed
   */
  static Behavior<?> create(
      Collection<Peer> peers, Surroundings surroundings, ActorRef<Object> gateway) {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(new Beat(), INTERVAL);
          return Behaviors.receiveMessage(
              beat -> {
                long now = surroundings.nanoTime();
                peers.forEach(peer -> peer.beat(now));
                if (peers.stream().anyMatch(peer -> peer.mayHaveChanged(now))) {
                  gateway.tell(new GatewayCommand.CheckSupport());
                }
                return Behaviors.same();
              });
        });
  }
}

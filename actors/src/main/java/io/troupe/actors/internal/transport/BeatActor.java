package io.troupe.actors.internal.transport;

import io.troupe.protocols.support.SupportTiming;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Sends the node's heartbeats. It shares neither the gateway's mailbox nor its threads: a node that
 * is only busy must not seem dead.
 */
final class BeatActor {
  /** The dispatcher of Pekko's own heartbeats. */
  static final String DISPATCHER_ID = "pekko.actor.internal-dispatcher";

  static final DispatcherSelector DISPATCHER = DispatcherSelector.fromConfig(DISPATCHER_ID);

  private record Beat() {}

  private final Collection<Peer> peers;
  private final GatewaySetup setup;
  private final ActorRef<Object> gateway;
  private final TimerScheduler<Beat> timers;

  private BeatActor(
      Collection<Peer> peers,
      GatewaySetup setup,
      ActorRef<Object> gateway,
      TimerScheduler<Beat> timers) {
    this.peers = peers;
    this.setup = setup;
    this.gateway = gateway;
    this.timers = timers;
  }

  /**
   * @param peers get the heartbeats; the gateway changes them concurrently
   * @param gateway is woken only if the support of one of them has changed
   */
  static Behavior<?> create(Collection<Peer> peers, GatewaySetup setup, ActorRef<Object> gateway) {
    return Behaviors.<Beat>withTimers(
        timers -> new BeatActor(peers, setup, gateway, timers).every(SupportTiming.DEFAULT.beat()));
  }

  /** All peers get their beats together, as often as the most demanding one needs them. */
  private Behavior<Beat> every(Duration interval) {
    timers.startTimerWithFixedDelay(new Beat(), interval);
    return Behaviors.receive((_, beat) -> {
      long now = setup.surroundings().nanoTime();
      peers.forEach(peer -> peer.beat(peers.size(), now));
      setup.staleDisks().storeIfDue();
      if (peers.stream().anyMatch(peer -> peer.mayHaveChanged(now))) {
        gateway.tell(new GatewayCommand.CheckSupport());
      }
      Duration needed =
          peers.stream()
              .map(peer -> peer.timing().beat())
              .min(Comparator.naturalOrder())
              .orElse(interval);
      return needed.equals(interval) ? Behaviors.same() : every(needed);
    });
  }
}

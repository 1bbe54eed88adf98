package io.troupe.actors.internal.node;

import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.internal.common.TroupeDispatcher;
import io.troupe.actors.internal.transport.NodeLevel;
import io.troupe.actors.internal.transport.OlderNodeProbe;
import io.troupe.actors.internal.wire.Hello;
import io.troupe.actors.spi.Compatibility;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a data directory may rise to {@link Compatibility#OLDEST}. The rise cannot be
 * undone, and cuts the node off from nodes of older releases. So a node that hears one of those
 * does not start, and can still return to its old release.
 */
final class OlderNodeCheck {
  private static final Logger LOG = LoggerFactory.getLogger(OlderNodeCheck.class);

  /** Beyond the probe's own time, for an ActorSystem that is busy or has ended. */
  private static final Duration GRACE = Duration.ofMinutes(1);

  private OlderNodeCheck() {}

  /**
   * Blocks while the probe runs. Other nodes answer only to the gateway's path, so the probe runs
   * below Troupe's root actor.
   *
   * @return the root actor, which waits for {@link NodeCommand.Run}
   * @throws TroupeConfigurationException if a node of an older release answers
   */
  static ActorRef<NodeCommand> run(
      ActorSystem<?> system, Path directory, OlderNodeProbe.Setup probe) {
    Duration patience = probe.settings().seekInterval().multipliedBy(OlderNodeProbe.ROUNDS);
    LOG.info(
        "node {}: {} is at compatibility level {}. Before it rises, the node looks for nodes of"
            + " older releases, for {} ms",
        probe.self().node(),
        directory,
        probe.levels().inUse(),
        patience.toMillis());
    CompletableFuture<Optional<Hello>> older = new CompletableFuture<>();
    ActorRef<NodeCommand> root =
        system.systemActorOf(probing(probe, older), NodeActor.NAME, TroupeDispatcher.SELECTOR);
    Optional<Hello> found = await(older, patience.plus(GRACE));
    if (found.isPresent()) {
      throw new TroupeConfigurationException(refusal(found.get(), directory));
    }
    return root;
  }

  private static Optional<Hello> await(CompletableFuture<Optional<Hello>> older, Duration limit) {
    try {
      return older.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the start of the node was interrupted", interrupted);
    } catch (ExecutionException | TimeoutException failed) {
      throw new IllegalStateException(
          "the search for nodes of older releases did not end: start the node again", failed);
    }
  }

  private static Behavior<NodeCommand> probing(
      OlderNodeProbe.Setup probe, CompletableFuture<Optional<Hello>> older) {
    return Behaviors.setup(context -> {
      context.watch(
          context.spawn(
              OlderNodeProbe.create(probe, hello -> older.complete(Optional.of(hello))),
              NodeActor.GATEWAY,
              TroupeDispatcher.SELECTOR));
      return Behaviors.receive(NodeCommand.class)
          .onSignal(
              Terminated.class,
              _ -> older.complete(Optional.empty()) ? Behaviors.same() : Behaviors.stopped())
          .onMessage(NodeCommand.Run.class, run -> NodeActor.create(run.gateway()))
          .build();
    });
  }

  private static String refusal(Hello older, Path directory) {
    return ("node %s at %s runs a release before fa471d0fd, or has a %s below %d. This release"
            + " cannot run beside that node, and has changed nothing in %s. Either stop all nodes,"
            + " and then start each with this release. Or first upgrade the nodes one by one to"
            + " fa471d0fd, without that key, and then one by one to this release")
        .formatted(
            older.node(), older.address(), NodeLevel.MAX_LEVEL, Compatibility.OLDEST, directory);
  }
}

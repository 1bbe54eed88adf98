package io.troupe.sharding.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.samples.ScriptedActor;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.ShardCoordinator.ShardAllocationStrategy$;

/** Typed entities whose node ends by its coordinated shutdown. */
class ShutdownTest extends Cases {
  /** Starts an entity that takes a time from its stop message until it stops, and ends its node. */
  private static List<Object> shutDown(Run run, String settings, Duration timeToStop) {
    Observations seen = new Observations();
    Behavior<Object> behavior =
        Behaviors.setup(context ->
            Behaviors.receive(Object.class)
                .onMessageEquals("start", () -> seen.add(context.getSystem()))
                .onMessageEquals(
                    "bye",
                    () -> {
                      context.scheduleOnce(timeToStop, context.getSelf(), "finished");
                      return seen.add("bye");
                    })
                .onMessageEquals("finished", () -> Behaviors.stopped(() -> seen.add("finished")))
                .onSignal(PostStop.class, stop -> seen.add("stopped"))
                .build());
    Entities.start(
            run,
            entity -> behavior,
            type -> type.withStopMessage("bye").withSettings(run.settings(settings)))
        .tell("start");
    return endNode(run, seen.next(ActorSystem.class), seen);
  }

  /** Typed ActorSystems of one name are equal, so they are told apart by their addresses. */
  private static void stop(Run run, ActorSystem<?> node) {
    run.stop(run.onEachNode(ActorSystem::address).indexOf(node.address()));
  }

  /** Returns what was noted before the node left the cluster. */
  private static List<Object> endNode(Run run, ActorSystem<?> node, Observations seen) {
    CoordinatedShutdown.get(node)
        .addTask(
            CoordinatedShutdown.PhaseClusterLeave(),
            "note",
            () -> {
              seen.add("leaves");
              return CompletableFuture.completedStage(Done.getInstance());
            });
    run.pause();
    stop(run, node);
    return seen.until("leaves");
  }

  @Case(soak = true)
  Object an_entity_gets_its_stop_message_before_its_node_leaves(Run shared) {
    List<Object> seen = shared.onOwnNodes("", run -> shutDown(run, "", Duration.ofSeconds(1)));
    assertThat(seen).containsExactly("bye", "stopped", "finished", "leaves");
    return seen;
  }

  @Case(soak = true)
  Object an_entity_that_ignores_it_is_stopped_within_the_handoff_timeout(Run shared) {
    List<Object> seen =
        shared.onOwnNodes("", run -> shutDown(run, "handoff-timeout = 6s", Duration.ofSeconds(3)));
    assertThat(seen).containsExactly("bye", "stopped", "leaves");
    return seen;
  }

  @Case(soak = true, differs = "pekko.cluster.sharding.handoff-timeout")
  Object an_entity_has_four_seconds_to_stop_while_other_nodes_wait_for_its_shard(Run shared) {
    String settings = "handoff-timeout = 30s";
    Entities.start(
        shared, entity -> Behaviors.empty(), type -> type.withSettings(shared.settings(settings)));
    List<Object> seen =
        shared.onOwnNodes(3, node -> "", run -> shutDown(run, settings, Duration.ofSeconds(8)));
    assertThat(seen.contains("finished")).isNotEqualTo(shared.isTroupe());
    return seen;
  }

  /** Persists three seconds after its stop message. */
  private static Props lastWriter(Observations seen) {
    return ScriptedActor.props(
        "Last|1",
        (actor, replayed) -> {},
        (actor, command) -> {
          var context = actor.getContext();
          ActorRef self = actor.getSelf();
          if (command.equals("bye")) {
            context
                .getSystem()
                .scheduler()
                .scheduleOnce(Duration.ofSeconds(3), self, "write", context.getDispatcher(), self);
          } else if (command.equals("write")) {
            actor.persist(
                1,
                event -> {
                  seen.add("stored");
                  context.stop(self);
                });
          } else {
            seen.add("started");
          }
        },
        () -> seen.add("stopped"));
  }

  @Case(soak = true)
  Object an_entity_persists_on_its_stop_message_when_all_nodes_end_together(Run shared) {
    Observations seen = new Observations();
    Props props = lastWriter(seen);
    shared.onOwnNodes(
        3,
        node -> "",
        run -> {
          run.onEachNode(node ->
                  run.classic(node)
                      .start(
                          "Last",
                          props,
                          ClusterShardingSettings.create(node.classicSystem()),
                          Counter.EXTRACTOR,
                          ShardAllocationStrategy$.MODULE$.leastShardAllocationStrategy(1, 0.1),
                          "bye"))
              .get(0)
              .tell(new Counter.Envelope("1", "start"), ActorRef.noSender());
          return seen.until("started");
        });
    return seen.until("stopped");
  }
}

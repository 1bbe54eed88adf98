package io.troupe.sharding.conformance;

import static io.troupe.testkit.multijvm.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.troupe.actors.TroupeConfigurationException;
import io.troupe.persistence.internal.pekko.PekkoVersion;
import io.troupe.testkit.multijvm.Waiting;
import java.io.Serializable;
import java.util.Optional;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.DeadLetter;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.sharding.ClusterSharding;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.cluster.sharding.typed.ShardedDaemonProcessSettings;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.sharding.typed.javadsl.ShardedDaemonProcess;
import org.apache.pekko.pattern.Patterns;

/** Starts that are repeated, or that Troupe cannot honour, and the end of a classic region. */
class StartTest extends Cases {
  private static final class Writer extends AbstractActor {
    @Override
    public Receive createReceive() {
      return receiveBuilder().build();
    }
  }

  private static Props counters(Run run) {
    return Counter.props(run.typeName(), event -> {});
  }

  private static ActorRef start(Run run, ShardRegion.MessageExtractor extractor) {
    return run.onEachNode(node -> run.classic(node).start(run.typeName(), counters(run), extractor))
        .get(0);
  }

  private static Object ask(ActorRef region, String command) {
    return get(Patterns.ask(region, new Counter.Envelope("1", command), Run.TIMEOUT));
  }

  private static void awaitEnd(Run run, ActorRef region) {
    run.probe().expectTerminated(Adapter.toTyped(region));
  }

  @Case
  Object a_type_that_pekko_has_started_gets_no_second_region(Run run) {
    return run.withoutSwitch(StartTest::startTwice);
  }

  private static Object startTwice(Run run) {
    String type = run.typeName();
    ActorRef first =
        ClusterSharding.get(run.system()).start(type, counters(run), Counter.EXTRACTOR);
    if (run.isTroupe()) {
      assertThatThrownBy(() -> start(run, Counter.EXTRACTOR))
          .isInstanceOf(TroupeConfigurationException.class)
          .hasMessageContaining(type);
      assertThatThrownBy(
              () -> run.init(Entity.of(run.typeKey(String.class), e -> Behaviors.empty())))
          .isInstanceOf(TroupeConfigurationException.class);
    } else {
      assertThat(start(run, Counter.EXTRACTOR)).isEqualTo(first);
    }
    return ClusterSharding.get(run.system()).shardRegion(type).equals(first);
  }

  /** Cluster Sharding returns the region that has stopped, so only Troupe is asked again. */
  @Case
  Object a_region_starts_again_after_its_graceful_shutdown(Run run) {
    ActorRef first = start(run, Counter.EXTRACTOR);
    Object name = ask(first, "name");
    first.tell(ShardRegion.gracefulShutdownInstance(), ActorRef.noSender());
    awaitEnd(run, first);
    if (run.isTroupe()) {
      assertThat(ask(start(run, Counter.EXTRACTOR), "name")).isEqualTo("1");
    }
    return name;
  }

  @Case(soak = true)
  Object a_region_ends_when_its_node_leaves_and_keeps_its_actor_system(Run shared) {
    return shared.onOwnNodes(
        "pekko.coordinated-shutdown { terminate-actor-system = off, run-by-actor-system-terminate ="
            + " off }",
        run -> {
          ActorRef region = start(run, Counter.EXTRACTOR);
          ask(region, "name");
          Cluster cluster = Cluster.get(run.system());
          cluster.leave(cluster.selfAddress());
          awaitEnd(run, region);
          return run.system().getWhenTerminated().toCompletableFuture().isDone();
        });
  }

  @Case
  Object a_second_init_of_a_daemon_process_fails_on_pekko_1_and_does_nothing_on_pekko_2(Run run) {
    Runnable init =
        () ->
            run.daemons(run.system()).init(String.class, run.typeName(), 1, n -> Behaviors.empty());
    init.run();
    Optional<Class<?>> refusal =
        Optional.ofNullable(catchThrowable(init::run)).map(Object::getClass);
    assertThat(refusal.isEmpty()).isEqualTo(PekkoVersion.isAtLeast2());
    return refusal;
  }

  @Case
  Object a_daemon_process_that_pekko_has_started_is_refused(Run run) {
    return run.withoutSwitch(StartTest::startDaemonTwice);
  }

  private static Object startDaemonTwice(Run run) {
    ShardedDaemonProcess.get(run.system())
        .init(String.class, run.typeName(), 1, n -> Behaviors.empty());
    Throwable refusal =
        catchThrowable(() ->
            run.daemons(run.system())
                .init(String.class, run.typeName(), 1, n -> Behaviors.empty()));
    if (run.isTroupe() || !PekkoVersion.isAtLeast2()) {
      assertThat(refusal).isInstanceOf(RuntimeException.class).hasMessageContaining(run.typeName());
    }
    return "runs once";
  }

  @Case(soak = true)
  Object workers_for_a_node_without_shards_run_or_are_reported(Run shared) {
    return shared.onOwnNodes(
        1,
        node -> "",
        run -> {
          ActorSystem<?> front = run.startNodeWithoutShards("pekko.cluster.roles = [front]");
          TestProbe<String> started = run.probe();
          run.daemons(front)
              .init(
                  String.class,
                  "front",
                  1,
                  number ->
                      Behaviors.setup(context -> {
                        started.getRef().tell("runs");
                        return Behaviors.empty();
                      }),
                  ShardedDaemonProcessSettings.create(front).withRole("front"),
                  Optional.empty());
          return run.isTroupe()
              ? isLogged(front, "the daemon process front starts no worker")
              : started.receiveMessage().equals("runs");
        });
  }

  private static boolean isLogged(ActorSystem<?> node, String start) {
    return LoggedDifferences.of(node).stream().anyMatch(line -> line.startsWith(start));
  }

  @Case
  Object one_id_in_two_shards_is_kept_apart_or_refused(Run run) {
    ActorRef region =
        start(
            run,
            new ShardRegion.MessageExtractor() {
              @Override
              public String entityId(Object message) {
                return "1";
              }

              @Override
              public Object entityMessage(Object message) {
                return Counter.EXTRACTOR.entityMessage(message);
              }

              @Override
              public String shardId(Object message) {
                return ((Counter.Envelope) message).command().equals("add") ? "north" : "south";
              }
            });
    TestProbe<DeadLetter> dropped = run.probe();
    run.onEachNode(node ->
        Adapter.toClassic(node)
            .eventStream()
            .subscribe(Adapter.toClassic(dropped.getRef()), DeadLetter.class));
    ask(region, "get");
    if (run.isTroupe()) {
      region.tell(new Counter.Envelope("1", "add"), ActorRef.noSender());
      assertThat(ask(region, "get")).isEqualTo(0);
      Waiting.untilAsserted(() ->
          assertThat(dropped.receiveMessage().message().toString())
              .contains("make the shard id a part of the entity id"));
    } else {
      ask(region, "add");
    }
    return ask(region, "get");
  }

  private record Spawn(org.apache.pekko.actor.typed.ActorRef<String> threads)
      implements Serializable {}

  private static Props writer(Spawn spawn) {
    return Props.create(
        Writer.class,
        () -> {
          spawn.threads().tell(Thread.currentThread().getName());
          return new Writer();
        });
  }

  @Case(differs = "pekko.actor.deployment")
  Object a_deployment_does_not_name_the_child_of_an_entity(Run run) {
    TestProbe<String> threads = run.probe();
    EntityTypeKey<Spawn> type = EntityTypeKey.create(Spawn.class, "Deployed");
    run.init(
        Entity.of(
            type,
            entity ->
                Behaviors.<Spawn>receive((context, spawn) -> {
                  Adapter.actorOf(context, writer(spawn), "writer");
                  return Behaviors.same();
                })));
    run.entity(type, run.typeName()).tell(new Spawn(threads.getRef()));
    return threads.receiveMessage().contains("pinned-dispatcher");
  }
}

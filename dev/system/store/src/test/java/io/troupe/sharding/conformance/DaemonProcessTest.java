package io.troupe.sharding.conformance;

import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.sharding.typed.ShardedDaemonProcessSettings;
import org.apache.pekko.cluster.sharding.typed.scaladsl.ShardedDaemonProcess;
import scala.reflect.ClassTag;

/** The workers of {@code ShardedDaemonProcess}. */
class DaemonProcessTest extends Cases {
  private static final Duration MARGIN = Duration.ofSeconds(3);

  private record Event(int worker, String what, ActorRef<String> actor, Address node, long nanos) {}

  private static Behavior<String> worker(int number, TestProbe<Event> events) {
    return Behaviors.setup(context -> {
      Consumer<String> report =
          what ->
              events
                  .getRef()
                  .tell(
                      new Event(
                          number,
                          what,
                          context.getSelf(),
                          context.getSystem().address(),
                          System.nanoTime()));
      report.accept("started");
      return Behaviors.receive(String.class)
          .onAnyMessage(message -> {
            report.accept(message);
            return Behaviors.stopped();
          })
          .onSignal(
              PostStop.class,
              stop -> {
                report.accept("stopped");
                return Behaviors.same();
              })
          .build();
    });
  }

  private static TestProbe<Event> start(Run run, int workers, String sharding) {
    TestProbe<Event> events = run.probe();
    for (ActorSystem<?> system : run.systems()) {
      run.daemons(system)
          .init(
              String.class,
              run.typeName(),
              workers,
              number -> worker(number, events),
              ShardedDaemonProcessSettings.create(system)
                  .withKeepAliveInterval(Duration.ofMillis(200))
                  .withShardingSettings(run.settings(sharding)),
              Optional.of("stop"));
    }
    return events;
  }

  @Case
  Object each_worker_runs_once_and_is_never_passivated(Run run) {
    TestProbe<Event> events =
        start(run, 5, "passivation.default-idle-strategy.idle-entity.timeout = 100ms");
    List<Event> started = events.receiveSeveralMessages(5);
    events.expectNoMessage(Duration.ofSeconds(1));
    return started.stream()
        .map(event -> event.worker() + " " + event.what() + " " + event.actor().path().name())
        .sorted()
        .toList();
  }

  @Case
  Object a_worker_that_stops_is_started_again(Run run) {
    TestProbe<Event> events = start(run, 1, "");
    ActorRef<String> first = events.receiveMessage().actor();
    run.pause();
    first.tell("give up");
    return events.receiveSeveralMessages(3).stream().map(Event::what).toList();
  }

  @Case
  Object scala_starts_workers_as_well(Run run) {
    TestProbe<Event> events = run.probe();
    for (ActorSystem<?> system : run.systems()) {
      ShardedDaemonProcess daemons = (ShardedDaemonProcess) ShardedDaemonProcess.apply(system);
      daemons.<String>init(
          run.typeName(),
          2,
          number -> worker((Integer) number, events),
          ClassTag.apply(String.class));
    }
    return events.receiveSeveralMessages(2).stream().map(Event::worker).sorted().toList();
  }

  @Case(soak = true)
  Object the_workers_of_a_node_that_leaves_stop_before_they_start_on_another(Run run) {
    return run.onOwnNodes(
        3,
        node -> "",
        own -> {
          TestProbe<Event> events = start(own, 12, "");
          List<Event> first = events.receiveSeveralMessages(12);
          Address leaving = anotherNodeWithWorkers(own, first);
          List<Integer> moving = workersOn(leaving, first);
          own.stop(
              IntStream.range(0, 3)
                  .filter(node -> own.systems().get(node).address().equals(leaving))
                  .findAny()
                  .orElseThrow());
          List<Event> then = events.receiveSeveralMessages(3 * moving.size());
          assertThat(moving).isNotEmpty();
          return moving.stream()
              .map(worker ->
                  then.stream().filter(one -> one.worker() == worker).map(Event::what).toList())
              .distinct()
              .toList();
        });
  }

  /** A node that is paused or dead is as silent as one that is cut off. */
  @Case(soak = true)
  Object the_workers_of_a_silent_node_wait_for_its_removal_and_the_margin(Run run) {
    return run.onThreeNodesWithProxies(
        "pekko.cluster.down-removal-margin = %dms".formatted(MARGIN.toMillis()),
        DaemonProcessTest::cutOffAndDown);
  }

  /** Returns how often each worker of the silent node has started on another node. */
  private static List<Long> cutOffAndDown(Run run) {
    TestProbe<Event> events = start(run, 12, "");
    List<Event> first = events.receiveSeveralMessages(12);
    Address silent = anotherNodeWithWorkers(run, first);
    List<Integer> waiting = workersOn(silent, first);
    Cluster cluster = Cluster.get(run.system());
    run.cutOff(silent);
    untilAsserted(() -> assertThat(cluster.state().getUnreachable()).isNotEmpty());

    long downedNanos = System.nanoTime();
    cluster.down(silent);
    List<Event> then =
        Stream.generate(events::receiveMessage)
            .filter(event -> !event.node().equals(silent))
            .limit(waiting.size())
            .toList();
    assertThat(then).map(Event::what).containsOnly("started");
    assertThat(then).allMatch(event -> event.nanos() - downedNanos >= MARGIN.toNanos());
    return waiting.stream()
        .map(worker -> then.stream().filter(event -> event.worker() == worker).count())
        .distinct()
        .toList();
  }

  private static Address anotherNodeWithWorkers(Run run, List<Event> started) {
    return started.stream()
        .map(Event::node)
        .filter(node -> !node.equals(run.system().address()))
        .findAny()
        .orElseThrow();
  }

  private static List<Integer> workersOn(Address node, List<Event> started) {
    return started.stream().filter(one -> one.node().equals(node)).map(Event::worker).toList();
  }
}

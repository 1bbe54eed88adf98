package io.troupe.bench.events;

import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.ForkedNodes;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.events.BusyMain.Step;
import io.troupe.persistence.Directories;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A JVM with a {@link BusyMain} for each node. After a failure, they end with this JVM. */
final class BusyCluster implements AutoCloseable {
  private static final Duration LOOK = Duration.ofMillis(100);

  /**
   * What all clusters of a run share.
   *
   * @param limit of each wait
   */
  record Setup(
      ForkedJvm.Options forks, String classPath, int entities, int timers, Duration limit) {}

  private final Setup setup;
  private final ClusterSpec spec;
  private final ForkedNodes nodes = new ForkedNodes();
  private final Set<Work> declared = EnumSet.noneOf(Work.class);

  /** Starts the nodes, and returns when they have settled. */
  BusyCluster(Setup setup, ClusterSpec spec) throws RunFailed, IOException {
    this.setup = setup;
    this.spec = spec;
    while (nodes.size() < spec.ports().size()) {
      startNext("");
    }
    settle();
  }

  private void startNext(String ownSettings) throws IOException {
    int node = nodes.size();
    int all = spec.ports().size();
    String settings =
        Application.settings(new Deployment(Store.TROUPE, all, 0), spec, Optional.empty())
            + ForkedNodes.SETTINGS
            + "troupe { node-id = %s, data-dir = \"%s\", sharding.founding-nodes = %s }\n"
                .formatted(
                    BusyNode.idOf(node),
                    spec.directoryOf(node),
                    IntStream.range(0, all).mapToObj(BusyNode::idOf).toList())
            + ownSettings;
    nodes.add(
        new ForkedJvm(
            setup.forks(),
            spec.directory().getFileName() + "-node" + node,
            List.of(),
            setup.classPath(),
            BusyMain.class,
            Stream.of(settings, spec.ports().get(node), node, all, setup.entities(), setup.timers())
                .map(String::valueOf)
                .toList()));
  }

  int size() {
    return nodes.size();
  }

  MeasuredRun ask(int node, Step step, Work work, Number number) throws RunFailed, IOException {
    return nodes.ask(node, step + " " + work.name() + " " + number);
  }

  List<MeasuredRun> askAll(Step step, Work work, Number number) throws RunFailed, IOException {
    return nodes.askAll(step + " " + work.name() + " " + number);
  }

  List<MeasuredRun> askAll(Step step) throws RunFailed, IOException {
    return askAll(step, Work.NONE, 0);
  }

  /** Starts the entity type or the projection of a work on all nodes, unless that is done. */
  void declare(Work work) throws RunFailed, IOException {
    if (declared.add(work)) {
      askAll(Step.DECLARE, work, 0);
    }
  }

  /** Returns when all nodes are ready, and each shard has its preferred leader. */
  void settle() throws RunFailed, IOException {
    await(Step.SETTLED, Work.NONE, settled -> settled == size());
  }

  void awaitEnd(Work work) throws RunFailed, IOException {
    await(Step.LEFT, work, left -> left <= 0);
  }

  private void await(Step step, Work work, LongPredicate isWanted) throws RunFailed, IOException {
    long endNanos = System.nanoTime() + setup.limit().toNanos();
    while (true) {
      long sum =
          askAll(step, work, 0).stream().mapToLong(it -> Long.parseLong(it.settings())).sum();
      if (isWanted.test(sum)) {
        return;
      } else if (System.nanoTime() - endNanos > 0) {
        throw new RunFailed(
            "after %d s, the nodes still count %d as %s (work: %s); free the cores, or raise --limit. Their health: %s"
                .formatted(
                    setup.limit().toSeconds(),
                    sum,
                    step,
                    work,
                    askAll(Step.PROBLEMS).stream().map(MeasuredRun::settings).toList()));
      }
      Waiting.pause(LOOK.toNanos());
    }
  }

  void killLast() throws IOException {
    nodes.killLast();
  }

  /** Kills the last node, and returns when it runs again on an empty directory. */
  void loseLastDisk() throws RunFailed, IOException {
    killLast();
    Directories.deleteAll(spec.directoryOf(size()));
    startNext("troupe.sharding.bootstrap = command\n");
    for (Work work : declared) {
      ask(size() - 1, Step.DECLARE, work, 0);
    }
    await(Step.CONNECTED, Work.REFILL, connected -> connected >= size() - 1);
  }

  /** Lets all threads of all nodes run on the first core only. */
  void shareOneCore() throws RunFailed, IOException {
    for (ProcessHandle node : nodes.processes().toList()) {
      ProcessBuilder taskset =
          new ProcessBuilder("taskset", "--all-tasks", "--pid", "1", String.valueOf(node.pid()))
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .redirectError(ProcessBuilder.Redirect.INHERIT);
      // It fails if a thread ends meanwhile.
      int attemptsLeft = 3;
      while (taskset.start().onExit().join().exitValue() != 0) {
        if (--attemptsLeft == 0) {
          throw new RunFailed("--one-core: taskset cannot bind the nodes to core 0");
        }
      }
    }
  }

  /** Returns the CPU time of the first nodes. */
  long cpuNanos(int count) {
    return nodes
        .processes()
        .limit(count)
        .flatMap(node -> node.info().totalCpuDuration().stream())
        .mapToLong(Duration::toNanos)
        .sum();
  }

  @Override
  public void close() throws IOException {
    nodes.close();
  }
}

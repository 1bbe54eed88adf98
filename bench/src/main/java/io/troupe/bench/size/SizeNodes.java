package io.troupe.bench.size;

import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.ForkedNodes;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.ProcessUse;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.events.Store;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The JVMs of a cluster, each with a {@link SizeMain}. */
final class SizeNodes implements AutoCloseable {
  private static final long HEAP_MEBIBYTES = 512;

  /** The whole heap is resident, so all further memory is beside it. */
  private static final List<String> FLAGS =
      List.of(
          "-Xms" + HEAP_MEBIBYTES + "m",
          "-Xmx" + HEAP_MEBIBYTES + "m",
          "-XX:+AlwaysPreTouch",
          "-XX:+UseG1GC",
          "-XX:-UseDynamicNumberOfCompilerThreads",
          "--enable-native-access=ALL-UNNAMED",
          "--add-opens=java.base/java.nio=ALL-UNNAMED");

  private static final String SETTINGS =
      """
      pekko.actor {
        serializers.document = "%s"
        serialization-bindings { "%s" = document, "%s" = jackson-cbor }
      }
      pekko.cluster.sharding.passivation {
        strategy = few
        few { active-entity-limit = 5000, replacement.policy = least-recently-used }
      }
      # As in troupe-switch.conf.
      pekko.remote.artery.advanced { outbound-restart-backoff = 100ms, outbound-max-restarts = 1000000 }
      """
          .formatted(
              Document.Serializer.class.getName(),
              Document.class.getName(),
              Order.Cbor.class.getName());

  /** Makes the names of the JVMs unique, and so those of their logs and recordings. */
  private static final AtomicInteger LIVES = new AtomicInteger();

  private final Store store;
  private final String name;
  private final ClusterSpec spec;
  private final Plan plan;
  private final Map<Integer, ForkedJvm> running = new ConcurrentSkipListMap<>();
  private final ScheduledExecutorService watch = Executors.newSingleThreadScheduledExecutor();
  private final AtomicLong peakBytes = new AtomicLong();

  SizeNodes(Store store, String name, ClusterSpec spec, Plan plan) {
    this.store = store;
    this.name = name;
    this.spec = spec;
    this.plan = plan;
    var _ = watch.scheduleWithFixedDelay(this::noteMemory, 0, 200, TimeUnit.MILLISECONDS);
  }

  private void noteMemory() {
    running
        .values()
        .forEach(
            jvm -> peakBytes.accumulateAndGet(ProcessUse.anonymousBytes(jvm.pid()), Math::max));
  }

  double peakMebibytesBesideHeap() {
    return peakBytes.get() / (double) (1 << 20) - HEAP_MEBIBYTES;
  }

  ClusterSpec spec() {
    return spec;
  }

  void start(int node, String settings) throws IOException {
    List<String> arguments =
        Stream.<Object>of(
                store,
                node,
                spec.ports().get(node),
                plan.data().gigabytes(),
                plan.data().content(),
                settings + "\n" + ForkedNodes.SETTINGS + SETTINGS)
            .map(String::valueOf)
            .toList();
    String life = "%02d-%s-node-%d".formatted(LIVES.incrementAndGet(), name, node);
    running.put(
        node,
        new ForkedJvm(plan.forks(), life, FLAGS, ForkedJvm.CLASS_PATH, SizeMain.class, arguments));
  }

  void stop(int node) throws IOException {
    Objects.requireNonNull(running.remove(node)).close();
  }

  long pid(int node) {
    return Objects.requireNonNull(running.get(node)).pid();
  }

  MeasuredRun ask(int node, Step step, Object... words) throws RunFailed, IOException {
    return Objects.requireNonNull(running.get(node))
        .ask(step + Stream.of(words).map(word -> " " + word).collect(Collectors.joining()));
  }

  long askForNumber(int node, Step step, Object... words) throws RunFailed, IOException {
    return Long.parseLong(ask(node, step, words).settings());
  }

  /** Asks one node after the other. */
  void askAll(Step step, Object... words) throws RunFailed, IOException {
    for (int node : running.keySet()) {
      ask(node, step, words);
    }
  }

  ProcessUse use() {
    ProcessUse all = ProcessUse.NONE;
    for (ForkedJvm jvm : running.values()) {
      all = all.plus(ProcessUse.of(jvm.pid()));
    }
    return all;
  }

  @Override
  public void close() throws IOException {
    watch.shutdownNow();
    for (int node : running.keySet()) {
      stop(node);
    }
  }
}

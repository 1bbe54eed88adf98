package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.simulator.FaultPlan;
import io.troupe.simulator.Loss;
import io.troupe.simulator.Recipe;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/**
 * A store of many nodes in five racks, which counts what each node sends. The nodes that are no
 * founders are down until the test starts them.
 */
final class WideWorld extends ActorWorld<ShardingAdmin> {
  static final int RACKS = 5;

  private static final EntityTypeKey<String> TYPE = EntityTypeKey.create(String.class, "Test");
  private static final int MAX_SECONDS = 600;

  /**
   * The traffic that a running node has sent in a second.
   *
   * @param messages in the mean, as are the bytes
   * @param bytesByKind in the mean, by {@link Parcel#kind}
   */
  record Traffic(double messages, double bytes, Map<String, Long> bytesByKind) {}

  private final int founders;
  private final Consumer<WideWorld> test;
  private final Map<NodeId, LongSummaryStatistics> byNode = new HashMap<>();
  private final Map<String, Long> bytesByKind = new HashMap<>();

  WideWorld(int founders, int nodes, String settings, Consumer<WideWorld> test) {
    super(
        new Setup(
            Recipe.of(1),
            settings,
            nodes,
            new GroupId("ring"),
            0,
            FaultPlan.calm(),
            config(founders, settings)),
        Optional.empty());
    this.founders = founders;
    this.test = test;
    for (int node = 0; node < nodes; node++) {
      all()
          .get(node)
          .configure(ConfigFactory.parseString("troupe.sharding.rack = r" + node % RACKS));
    }
  }

  private static Config config(int founders, String settings) {
    List<String> members =
        IntStream.range(0, founders)
            .mapToObj(node -> "{ node = n%d, rack = r%d }".formatted(node + 1, node % RACKS))
            .toList();
    return ConfigFactory.parseString(
            "troupe.sharding { founding-nodes = %s, %s }".formatted(members, settings))
        .withFallback(ConfigFactory.parseResources(ActorWorld.class, "entities.conf"));
  }

  @Override
  ShardingAdmin start(NodeId node, ActorSystem<?> system) {
    ReplicatedSharding.get(system).init(Entity.of(TYPE, any -> Behaviors.ignore()));
    return ShardingAdmin.get(system);
  }

  @Override
  void recover() {
    all().stream().skip(founders).forEach(node -> node.crash(Loss.NOTHING));
    test.accept(this);
  }

  @Override
  void post(NodeId from, NodeId to, Parcel parcel) {
    byNode.computeIfAbsent(from, first -> new LongSummaryStatistics()).accept(parcel.sizeBytes());
    bytesByKind.merge(parcel.kind(), (long) parcel.sizeBytes(), Long::sum);
    super.post(from, to, parcel);
  }

  /** Returns the nodes that run. */
  List<ActorNode.Life<ShardingAdmin>> lives() {
    return all().stream().flatMap(node -> Stream.ofNullable(node.life())).toList();
  }

  /** Lets whole seconds pass until a condition holds, which is too costly to test at each step. */
  void passUntil(String what, BooleanSupplier condition) {
    runAll();
    for (int second = 0; !condition.getAsBoolean(); second++) {
      assertThat(second).as("seconds until " + what).isLessThan(MAX_SECONDS);
      pass(Duration.ofSeconds(1));
    }
  }

  /** Runs a phase, and prints and returns its traffic. Each message must fit a frame of Artery. */
  Traffic count(String name, Runnable phase) {
    byNode.clear();
    bytesByKind.clear();
    long startNanos = time().nowNanos();
    phase.run();
    double seconds = (time().nowNanos() - startNanos) / 1e9;
    LongSummaryStatistics messages =
        byNode.values().stream().mapToLong(LongSummaryStatistics::getCount).summaryStatistics();
    LongSummaryStatistics bytes =
        byNode.values().stream().mapToLong(LongSummaryStatistics::getSum).summaryStatistics();
    long largest =
        byNode.values().stream().mapToLong(LongSummaryStatistics::getMax).max().orElseThrow();
    Map<String, Long> kinds = new TreeMap<>(bytesByKind);
    kinds.replaceAll((kind, sum) -> Math.round(sum / seconds / byNode.size()));
    System.out.printf(
        Locale.ROOT,
        "%s, %d nodes, %.1f s: a node sends %.0f messages/s (busiest %.0f) and %.0f B/s (busiest"
            + " %.0f); largest message %d B; B/s by kind %s%n",
        name,
        byNode.size(),
        seconds,
        messages.getAverage() / seconds,
        messages.getMax() / seconds,
        bytes.getAverage() / seconds,
        bytes.getMax() / seconds,
        largest,
        kinds);
    assertThat(largest).isLessThan(200 << 10);
    return new Traffic(messages.getAverage() / seconds, bytes.getAverage() / seconds, kinds);
  }
}

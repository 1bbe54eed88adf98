package parcels;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.ClassicReplicatedSharding;
import io.troupe.sharding.ReplicatedDaemonProcess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.sharding.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.ShardedDaemonProcess;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/** Three nodes in one JVM, for trying out: one configuration, and each its own port. */
public final class Main {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final List<String> PARCELS = List.of("p1", "p2", "p3", "p4");

  private Main() {}

  public static void main(String[] args) {
    run(ConfigFactory.load(), List.of(25520, 25521, 25522), System.out::println);
  }

  static void run(Config config, List<Integer> ports, Consumer<String> out) {
    List<ActorSystem> nodes = ports.stream().map(port -> start(config, port)).toList();
    try {
      out.accept("scanned four parcels: " + scanAll(nodes.get(0), "Lyon"));

      nodes.get(0).terminate();
      await(nodes.get(0).getWhenTerminated());
      out.accept("stopped the first node, and scanned again: " + scanAll(nodes.get(1), "Turin"));
    } finally {
      nodes.forEach(ActorSystem::terminate);
      nodes.forEach(node -> await(node.getWhenTerminated()));
    }
  }

  private static ActorSystem start(Config config, int port) {
    ActorSystem system =
        ActorSystem.create(
            "parcels",
            ConfigFactory.parseMap(Map.of("pekko.remote.artery.canonical.port", port))
                .withFallback(config));

    // Was ClusterSharding.get(system).
    ClusterSharding sharding = ClassicReplicatedSharding.get(system);
    sharding.start("Parcel", Parcel.props(), Parcel.EXTRACTOR);
    ActorRef report = sharding.start("Report", Report.props(), Report.EXTRACTOR);

    // Was ShardedDaemonProcess.get(...).
    ShardedDaemonProcess daemons = ReplicatedDaemonProcess.get(Adapter.toTyped(system));
    daemons.init(
        Void.class, "scans", Parcel.TAGS, tag -> ScanProjection.create(Parcel.tag(tag), report));
    return system;
  }

  /** Scans all parcels at a depot, and returns the report once it has counted them. */
  private static String scanAll(ActorSystem node, String depot) {
    // Pekko's own extension finds the regions, so this code is as it was.
    ActorRef parcels = ClusterSharding.get(node).shardRegion("Parcel");
    ActorRef report = ClusterSharding.get(node).shardRegion("Report");
    int scans = 0;
    for (String parcel : PARCELS) {
      scans += (Integer) await(Patterns.ask(parcels, new Parcel.Scan(parcel, depot), TIMEOUT));
    }
    int all = scans;
    return await(
        Source.tick(Duration.ZERO, Duration.ofMillis(50), new Report.Show())
            .mapAsync(1, show -> Patterns.ask(report, show, TIMEOUT))
            .map(Report.Counts.class::cast)
            .filter(counts -> counts.total() >= all)
            .map(counts -> counts.scansByDepot().toString())
            .initialTimeout(TIMEOUT)
            .runWith(Sink.head(), node));
  }

  private static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}

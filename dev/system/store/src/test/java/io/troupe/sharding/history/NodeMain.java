package io.troupe.sharding.history;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.ShardPlanner;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.ring.Placement;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.LoggerFactory;

/**
 * A node with its entities and clients. The test speaks to it by files: two are there before and
 * during a fault; one has a node drained; when {@link #END} appears, the clients read every entity
 * once more, and a file says that they have.
 */
final class NodeMain {
  static final String SYSTEM = "registers";
  static final String FAULT_COMES = "fault-comes";
  static final String FAULT_IS_THERE = "fault-is-there";
  static final String END = "end";
  static final String DONE = ".done";

  /** A file that names the nodes which hold shards, or shall, as this node knows it. */
  static final String HOLDERS = ".holders";

  /** A file with the number of replicas of all shards; empty while the table is not as planned. */
  static final String REPLICAS = ".replicas";

  /**
   * A file with the problems that a node's health names, one a line; written when it is missing.
   */
  static final String PROBLEMS = ".problems";

  /** A file that a node writes when it is ready, and the file is missing. */
  static final String READY = ".ready";

  /** Before a node's name: that node is to begin the store. It deletes the file when it has. */
  static final String INIT = "init-";

  /** Before a node's name: that node is to be drained. */
  static final String DRAIN = "drain-";

  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(100);

  private NodeMain() {}

  /**
   * Runs a node until it is killed.
   *
   * @param arguments the node's name, the directory of notebooks, a seed, and HOCON
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Thread.setDefaultUncaughtExceptionHandler(NodeMain::halt);
    String node = arguments[0];
    Path directory = Path.of(arguments[1]);
    Config config = ConfigFactory.parseString(arguments[3]).withFallback(ConfigFactory.load());
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), SYSTEM, config.resolve());
    ReplicatedSharding sharding = ReplicatedSharding.get(system);
    String life = node + "." + Long.toString(System.nanoTime(), Character.MAX_RADIX);
    boolean hasKeys = config.getBoolean("history.keys");
    var entities = RegisterEntity.on(node, new Turns(directory, life));
    if (hasKeys) {
      sharding.init(entities, DurableEffects.none(RegisterEntity.TYPE));
    } else {
      sharding.init(entities);
    }

    BooleanSupplier isOver = () -> Files.exists(directory.resolve(END));
    BooleanSupplier isComing = () -> Files.exists(directory.resolve(FAULT_COMES));
    BooleanSupplier isThere = () -> Files.exists(directory.resolve(FAULT_IS_THERE));
    Random random = new Random(Long.parseLong(arguments[2]) + node.hashCode());
    FailedAsks failed = new FailedAsks(directory);
    Questions questions =
        new Questions(sharding, new Notebook(directory, life), life, hasKeys ? failed : null);
    List<Thread> threads = new ArrayList<>();
    threads.add(new Thread(() -> follow(system, node, directory, isOver), "placement"));
    if (Files.exists(directory.resolve(INIT + node))) {
      beginStore(system);
      Files.delete(directory.resolve(INIT + node));
    }
    if (hasKeys) {
      PlainReads plain = new PlainReads(sharding, failed);
      plain.awaitAllEntities();
      threads.add(new Thread(() -> plain.work(isComing, isOver), "plain reads"));
    }
    if (config.getBoolean("history.bursts")) {
      Bursts bursts = new Bursts(questions, HistoryNodes.ALL.indexOf(node));
      threads.add(new Thread(() -> bursts.work(isComing, isThere, isOver), "bursts"));
    }
    if (config.getString("history.probes-on").equals(node)) {
      Shards shards = StoreNode.get(system).shards().open().toCompletableFuture().join();
      threads.add(
          new Thread(() -> new Probes().work(sharding, shards, directory, isOver), "probes"));
    }
    if (config.getBoolean("history.projection")) {
      Projector.start(system, directory, node);
    }
    int clients = config.getInt("history.clients");
    for (int i = 0; i < clients; i++) {
      int first = i;
      EntityClient client =
          new EntityClient(
              questions, new Random(random.nextLong()), config.getBoolean("history.patient"));
      threads.add(
          new Thread(
              () -> {
                client.work(isOver);
                for (int entity = first; entity < Questions.ENTITIES; entity += clients) {
                  client.read(entity);
                }
              },
              "client-" + i));
    }
    threads.forEach(Thread::start);
    for (Thread thread : threads) {
      thread.join();
    }
    Files.createFile(directory.resolve(node + DONE));
  }

  /** The command is refused until all founders run. */
  private static void beginStore(ActorSystem<?> system) {
    Waiting.until(
        "the store begins",
        () -> ShardingAdmin.get(system).init().toCompletableFuture().join(),
        AdminResult.Done.class::isInstance);
  }

  /** Writes down who holds shards, and has this node drained if it is asked for. */
  private static void follow(
      ActorSystem<?> system, String node, Path directory, BooleanSupplier isOver) {
    StoreNode store = StoreNode.get(system);
    boolean isDraining = false;
    while (!isOver.getAsBoolean()) {
      store
          .ring()
          .placement()
          .ifPresent(now -> {
            write(directory.resolve(node + REPLICAS), replicas(now));
            write(directory.resolve(node + HOLDERS), "" + holders(now));
          });
      Path problems = directory.resolve(node + PROBLEMS);
      if (!Files.exists(problems)) {
        store
            .health()
            .now()
            .ifPresent(health -> write(problems, String.join("\n", health.problems())));
      }
      Path ready = directory.resolve(node + READY);
      if (!Files.exists(ready) && ShardingAdmin.get(system).readiness().isYes()) {
        write(ready, "");
      }
      if (!isDraining && Files.exists(directory.resolve(DRAIN + node))) {
        isDraining =
            ShardingAdmin.get(system).drain(new NodeId(node)).toCompletableFuture().join()
                instanceof AdminResult.Done;
      }
      Waiting.pause(BETWEEN_LOOKS.toNanos());
    }
  }

  private static String replicas(Placement now) {
    List<List<NodeId>> rows = now.table().replicas();
    ShardPlanner planner = new ShardPlanner(now.table().keys(), HistoryNodes.FOUNDERS.size());
    return now.moves().isEmpty()
            && planner.next(now.members(), now.table()).table().replicas().equals(rows)
        ? "" + rows.stream().mapToInt(List::size).sum()
        : "";
  }

  private static List<NodeId> holders(Placement placement) {
    return Stream.concat(placement.table().replicas().stream(), placement.moves().values().stream())
        .flatMap(List::stream)
        .distinct()
        .sorted()
        .toList();
  }

  private static void write(Path file, String text) {
    try {
      Path written = Files.writeString(file.resolveSibling(file.getFileName() + ".part"), text);
      Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** What fails here is an error of the test, which must not go unnoticed. */
  private static void halt(Thread thread, Throwable failure) {
    LoggerFactory.getLogger(NodeMain.class).error("{} failed", thread, failure);
    Runtime.getRuntime().halt(1);
  }
}

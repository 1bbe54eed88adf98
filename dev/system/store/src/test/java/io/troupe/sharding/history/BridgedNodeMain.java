package io.troupe.sharding.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.actors.GroupStatus;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.KeySpace;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.ShardingStatus;
import io.troupe.sharding.history.Message.Answer;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.ActorSelection;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.pattern.Patterns;

/**
 * A node of a {@link BridgedCluster}. It asks an entity of each shard in turns, whether that
 * answers or not, and writes {@link NodeReport}s. The process ends with its ActorSystem.
 */
final class BridgedNodeMain {
  static final Duration BETWEEN_ASKS = Duration.ofMillis(60);

  private static final Duration ASK_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration BETWEEN_REPORTS = Duration.ofMillis(500);
  private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(1);

  private final ActorSystem<?> system;
  private final AtomicLong longestStallNanos = new AtomicLong();

  private BridgedNodeMain(ActorSystem<?> system) {
    this.system = system;
  }

  /** The nodes are servers. As an operator does, this begins their store once in its life. */
  private void initOnce(Path done) {
    try {
      while (Files.notExists(done)) {
        if (ShardingAdmin.get(system).init().toCompletableFuture().join()
                instanceof AdminResult.Done
            || ShardingAdmin.get(system).health().isPresent()) {
          Files.createFile(done);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Runs a node.
   *
   * @param arguments the node's name, the directory of notebooks, and HOCON
   */
  public static void main(String[] arguments) throws IOException {
    inBackground("parent-watch", BridgedNodeMain::haltWithParent);
    String name = arguments[0];
    Path directory = Path.of(arguments[1]);
    Config config = ConfigFactory.load(ConfigFactory.parseString(arguments[2]));
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), NodeMain.SYSTEM, config);
    String life = name + "." + Long.toString(System.nanoTime(), Character.MAX_RADIX);
    ReplicatedSharding sharding = ReplicatedSharding.get(system);
    sharding.init(RegisterEntity.on(name, new Turns(directory, life)));

    Questions questions = new Questions(sharding, new Notebook(directory, life), life, null);
    BridgedNodeMain node = new BridgedNodeMain(system);
    List<Integer> entities = oneEntityOfEach(config.getInt("troupe.sharding.shards"));
    if (name.equals(BridgedCluster.NODES.getFirst())) {
      inBackground("init", () -> node.initOnce(directory.resolve("initialized")));
    }
    inBackground("asks", () -> node.ask(questions, entities));
    inBackground("reports", () -> node.report(NodeReport.fileOf(directory, name)));
    if (config.hasPath(Ballast.MEGABYTES)) {
      if (name.equals(Ballast.READER)) {
        Projector.start(system, directory, name);
      } else if (name.equals(Ballast.WRITER)) {
        inBackground("ballast", () -> Ballast.writeOnDemand(system, directory));
      }
    }
    system.getWhenTerminated().toCompletableFuture().join();
  }

  private static void inBackground(String name, Runnable work) {
    Thread thread = new Thread(work, name);
    thread.setDaemon(true);
    thread.start();
  }

  private static void haltWithParent() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      // No different from the end.
    }
    Runtime.getRuntime().halt(1);
  }

  private static List<Integer> oneEntityOfEach(int shards) {
    KeySpace keys = KeySpace.of(shards);
    Map<Integer, Integer> entities = new TreeMap<>();
    for (int entity = 0; entities.size() < shards; entity++) {
      String id = RegisterEntity.TYPE.name() + "|" + Questions.name(entity);
      entities.putIfAbsent(keys.shardOf(id.getBytes(UTF_8)), entity);
    }
    return List.copyOf(entities.values());
  }

  /**
   * Only reads an entity that has not answered since the last ask. Otherwise a fault would leave a
   * backlog of writes, and the time until the next answer would measure the disk.
   */
  private void ask(Questions questions, List<Integer> entities) {
    Set<Integer> answered = ConcurrentHashMap.newKeySet();
    for (int turn = 0; ; turn = (turn + 1) % entities.size()) {
      int entity = entities.get(turn);
      CompletableFuture<Optional<Answer>> asked =
          answered.remove(entity) && ThreadLocalRandom.current().nextBoolean()
              ? questions.put(questions.newProcess(), entity, ASK_TIMEOUT)
              : questions.get(questions.newProcess(), entity, ASK_TIMEOUT);
      asked.thenAccept(answer -> answer.ifPresent(any -> answered.add(entity)));
      long dueNanos = System.nanoTime() + BETWEEN_ASKS.toNanos();
      Waiting.pause(BETWEEN_ASKS.toNanos());
      longestStallNanos.accumulateAndGet(System.nanoTime() - dueNanos, Math::max);
    }
  }

  private void report(Path file) {
    while (true) {
      long atNanos = System.nanoTime();
      ShardingAdmin.get(system)
          .status()
          .thenApply(Optional::of)
          .toCompletableFuture()
          .orTimeout(REPORT_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)
          .exceptionally(failure -> Optional.empty())
          .join()
          .ifPresent(status -> look(atNanos, status).write(file));
      Waiting.pause(BETWEEN_REPORTS.toNanos());
    }
  }

  private NodeReport look(long atNanos, ShardingStatus status) {
    CurrentClusterState state = Cluster.get(system).state();
    List<Member> members = StreamSupport.stream(state.getMembers().spliterator(), false).toList();
    List<CompletableFuture<Optional<String>>> answers =
        members.stream()
            .filter(member -> member.status().equals(MemberStatus.up()))
            .filter(member -> !state.getUnreachable().contains(member))
            .map(this::hostIfItAnswers)
            .toList();
    List<List<NodeId>> rows = status.placement().table().replicas();
    return new NodeReport(
        atNanos,
        members.stream().map(BridgedNodeMain::hostOf).sorted().toList(),
        answers.stream().flatMap(answer -> answer.join().stream()).sorted().toList(),
        status.leaders().values().stream().map(NodeId::value).distinct().sorted().toList(),
        IntStream.range(0, rows.size())
            .allMatch(shard -> rows.get(shard).get(0).equals(status.leaders().get(shard))),
        ShardingAdmin.get(system).readiness().isYes(),
        status.replicas().stream().mapToLong(GroupStatus::term).sum(),
        status.replicas().stream().map(GroupStatus::commitIndex).toList(),
        TimeUnit.NANOSECONDS.toMillis(longestStallNanos.getAndSet(0)),
        status.health().problems());
  }

  private CompletableFuture<Optional<String>> hostIfItAnswers(Member member) {
    ActorSelection guardian = system.classicSystem().actorSelection(member.address() + "/user");
    return Patterns.ask(guardian, new Identify("echo"), REPORT_TIMEOUT)
        .thenApply(identity -> Optional.of(hostOf(member)))
        .exceptionally(failure -> Optional.empty())
        .toCompletableFuture();
  }

  private static String hostOf(Member member) {
    return member.address().getHost().orElseThrow();
  }
}

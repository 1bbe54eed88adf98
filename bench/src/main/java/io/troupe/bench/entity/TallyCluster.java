package io.troupe.bench.entity;

import io.troupe.bench.entity.Tally.Answer;
import io.troupe.bench.entity.Tally.Count;
import io.troupe.testkit.multijvm.FreePorts;
import io.troupe.testkit.multijvm.JvmGroup;
import io.troupe.testkit.multijvm.JvmProcess;
import io.troupe.testkit.multijvm.JvmSpec;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.typed.Cluster;

/** Three JVMs that run tallies, and a client of theirs in this one. */
final class TallyCluster implements AutoCloseable {
  static final Duration UP = Duration.ofMinutes(3);
  static final Duration ASK = Duration.ofMillis(250);

  private final Map<Integer, Integer> httpPorts = new HashMap<>();
  private final TallyHttp http = new TallyHttp();
  private final JvmGroup nodes;
  private final ActorSystem<Void> client;
  private final ClusterSharding sharding;

  /**
   * @param options of the JVMs
   * @param directory for their data and logs
   */
  TallyCluster(ShardingContestant contestant, List<String> options, Path directory) {
    List<Integer> free = FreePorts.take(6);
    List<Integer> ports = free.subList(0, 3);
    List<JvmSpec> specs = new ArrayList<>();
    for (int port : ports) {
      httpPorts.put(port, free.get(3 + ports.indexOf(port)));
      List<String> own = new ArrayList<>(options);
      own.add("-D" + TallyHttp.PORT + "=" + httpPorts.get(port));
      List<String> arguments = new ArrayList<>();
      arguments.addAll(List.of(contestant.name(), directory.toString(), String.valueOf(port)));
      ports.forEach(each -> arguments.add(String.valueOf(each)));
      specs.add(
          JvmSpec.of(String.valueOf(port), EntityNode.class, directory.resolve(port + ".log"))
              .withArguments(arguments.toArray(String[]::new))
              .withOptions(own.toArray(String[]::new)));
    }
    nodes = JvmGroup.of(specs);
    nodes.startAll();
    client = EntityNode.start(contestant, 0, ports, directory);
    sharding = contestant.sharding(client);
  }

  void awaitUp() {
    Waiting.until(
        "all nodes are up",
        UP,
        () -> {
          long up =
              StreamSupport.stream(Cluster.get(client).state().getMembers().spliterator(), false)
                  .filter(member -> member.status().equals(MemberStatus.up()))
                  .count();
          return Optional.of(up).filter(count -> count == size() + 1);
        });
  }

  int size() {
    return nodes.members().size();
  }

  /** Returns the process of the node that an {@link Answer} names. */
  JvmProcess node(int port) {
    return nodes.member(String.valueOf(port));
  }

  static String name(int entity) {
    return "tally-" + entity;
  }

  CompletionStage<Answer> ask(String entity, boolean isMore, int eventBytes, Duration timeout) {
    return sharding
        .entityRefFor(Tally.TYPE, entity)
        .ask(replyTo -> new Count(isMore, eventBytes, replyTo), timeout);
  }

  /** Asks an entity how many it has counted, again and again until it answers. */
  Answer await(String entity, long deadlineNanos) {
    return await(entity, ASK, deadlineNanos);
  }

  /** Does the same with a timeout for each ask. */
  Answer await(String entity, Duration timeout, long deadlineNanos) {
    while (true) {
      try {
        return ask(entity, false, 0, timeout).toCompletableFuture().join();
      } catch (CompletionException unanswered) {
        if (System.nanoTime() - deadlineNanos > 0) {
          throw unanswered;
        }
      }
    }
  }

  /** Does the same through the HTTP handler of a node. */
  void awaitByHttp(int node, String entity, Duration timeout, long deadlineNanos)
      throws InterruptedException {
    while (!http.isAnswered(Objects.requireNonNull(httpPorts.get(node)), entity, timeout)) {
      if (System.nanoTime() - deadlineNanos > 0) {
        throw new IllegalStateException("entity " + entity + " does not answer at node " + node);
      }
    }
  }

  /** Returns the ports of all nodes but one. */
  List<Integer> nodesBut(int node) {
    return httpPorts.keySet().stream().filter(port -> port != node).sorted().toList();
  }

  /** Kills all nodes at once and starts them again. */
  void killAll() {
    nodes.killAll();
    nodes.startAll();
  }

  @Override
  public void close() {
    client.terminate();
    nodes.close();
  }
}

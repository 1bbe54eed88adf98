package io.troupe.bench.entity;

import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.entity.Tally.Answer;
import io.troupe.testkit.multijvm.JvmProcess;
import io.troupe.testkit.multijvm.Waiting;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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

  private final TallyJvms nodes;
  private final ActorSystem<Void> client;
  private final ClusterSharding sharding;

  /**
   * @param options of the JVMs
   * @param directory for their data and logs
   */
  TallyCluster(ShardingContestant contestant, List<String> options, Path directory) {
    ClusterSpec spec = ClusterSpec.onFreePorts(directory);
    nodes = new TallyJvms(contestant, spec, options);
    client = contestant.start(spec, ClusterSpec.NODES);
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
          return Optional.of(up).filter(count -> count == ClusterSpec.NODES + 1);
        });
  }

  /** Returns the process of the node that an {@link Answer} names. */
  JvmProcess node(int node) {
    return nodes.jvms().members().get(node);
  }

  CompletionStage<Answer> ask(String entity, boolean isMore, int eventBytes, Duration timeout) {
    return Tally.ask(sharding, entity, isMore, eventBytes, timeout);
  }

  /** Asks an entity how many it has counted, again and again until it answers. */
  Answer await(String entity) {
    return await(entity, ASK, System.nanoTime() + UP.toNanos());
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
  void awaitByHttp(int node, String entity, Duration timeout, long deadlineNanos) {
    do {
      try {
        nodes.ask(node, "answers", entity + "," + timeout);
        return;
      } catch (UncheckedIOException notListeningYet) {
        Waiting.pause(timeout.dividedBy(10).toNanos());
      } catch (IllegalStateException unanswered) {
        // Its timeout has passed already.
      }
    } while (System.nanoTime() - deadlineNanos < 0);
    throw new IllegalStateException("entity " + entity + " does not answer at node " + node);
  }

  /** Kills all nodes at once and starts them again. */
  void killAll() {
    nodes.jvms().killAll();
    nodes.jvms().startAll();
  }

  @Override
  public void close() {
    client.terminate();
    nodes.close();
  }
}

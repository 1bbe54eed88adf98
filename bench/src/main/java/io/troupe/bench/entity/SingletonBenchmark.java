package io.troupe.bench.entity;

import io.troupe.bench.driver.Benchmark;
import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.Nodes;
import io.troupe.bench.driver.Sample;
import io.troupe.bench.driver.Table;
import io.troupe.bench.entity.Tally.Answer;
import io.troupe.bench.entity.Tally.Count;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.testkit.multijvm.JvmGroup;
import io.troupe.testkit.multijvm.JvmProcess;
import io.troupe.testkit.multijvm.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.DoubleStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Kills the node of a singleton. */
@Command(
    name = "singleton",
    description = {
      "How long a persistent singleton is silent when its node is killed. Three JVMs with default",
      "settings, and a client without shards that asks it every 20 ms."
    })
public final class SingletonBenchmark extends Benchmark {
  private static final Duration BETWEEN_ASKS = Duration.ofMillis(20);
  private static final Duration ASK_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration LOAD_BEFORE_KILL = Duration.ofSeconds(5);

  @Option(names = "--kills", description = "Each of the node that runs the singleton then.")
  private int kills = 10;

  private record Client(ActorSystem<?> system, ActorRef<Count> singleton) {
    /**
     * Asks at intervals without waiting, as asks to a dead node are lost, until one is answered.
     */
    Answer count() {
      CompletableFuture<Answer> first = new CompletableFuture<>();
      long deadline = System.nanoTime() + TallyCluster.UP.toNanos();
      while (!first.isDone() && System.nanoTime() - deadline < 0) {
        ask(false).thenAccept(first::complete);
        first
            .thenApply(answer -> true)
            .completeOnTimeout(false, BETWEEN_ASKS.toMillis(), TimeUnit.MILLISECONDS)
            .join();
      }
      if (!first.isDone()) {
        throw new IllegalStateException("the singleton does not answer");
      }
      return first.join();
    }

    private CompletionStage<Answer> ask(boolean isMore) {
      return AskPattern.ask(
          singleton, replyTo -> new Count(isMore, 0, replyTo), ASK_TIMEOUT, system.scheduler());
    }

    /** Returns the last answer, once every shard has all its replicas and the code is warm. */
    Answer settle() {
      Waiting.until(
          "the store is healthy",
          TallyCluster.UP,
          () -> ShardingAdmin.get(system).health().filter(health -> health.problems().isEmpty()));
      count();
      long endNanos = System.nanoTime() + LOAD_BEFORE_KILL.toNanos();
      while (System.nanoTime() - endNanos < 0) {
        ask(true).handle((answer, timeout) -> true).toCompletableFuture().join();
        Waiting.pause(BETWEEN_ASKS.toNanos());
      }
      return count();
    }
  }

  @Override
  protected boolean run() throws Exception {
    requireAtLeast(1, "--kills", List.of(kills));
    ClusterSpec spec = ClusterSpec.onFreePorts(scratch());
    try (JvmGroup jvms = Nodes.inJvms(spec, SingletonNode.class, node -> ClusterSpec.NODE_OPTIONS);
        Nodes own =
            new Nodes(1, node -> ShardingContestant.TROUPE.start(spec, ClusterSpec.NODES))) {
      return measure(
          jvms, new Client(own.system(0), SingletonNode.init(own.system(0), ClusterSpec.NODES)));
    }
  }

  /** Prints a row for each kill, and returns whether no acknowledged event is missing. */
  private boolean measure(JvmGroup jvms, Client client) {
    Table table = new Table().column("kill").column("silent, ms", "%,.0f");
    DoubleStream.Builder all = DoubleStream.builder();
    boolean isComplete = true;
    for (int kill = 1; kill <= kills; kill++) {
      Answer before = client.settle();
      JvmProcess victim = jvms.members().get(before.node());
      long killedNanos = System.nanoTime();
      victim.kill();
      Answer after = client.count();
      double millis = (System.nanoTime() - killedNanos) / 1e6;
      isComplete &= after.count() >= before.count();
      all.add(millis);
      table.print(kill, millis);
      victim.start();
    }
    table.print("median", new Sample(all.build()).median());
    return isComplete;
  }
}

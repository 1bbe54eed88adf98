package io.troupe.bench.entity;

import io.troupe.bench.journal.Meter;
import io.troupe.testkit.multijvm.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;

/** Tallies that store one event after the other, on three nodes of Troupe in this JVM. */
final class Tallies implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final List<ActorSystem<Void>> nodes = new ArrayList<>();

  Tallies(Path directory) {
    List<Integer> ports = FreePorts.take(3);
    for (int port : ports) {
      nodes.add(EntityNode.start(ShardingContestant.TROUPE, port, ports, directory));
    }
  }

  List<ActorSystem<Void>> nodes() {
    return nodes;
  }

  /** Has each entity store events until {@code meter} is stopping, one after the other. */
  void write(int entities, Meter meter) {
    IntStream.range(0, entities).forEach(entity -> next(entity, meter));
  }

  private void next(int entity, Meter meter) {
    if (meter.isStopping()) {
      meter.ended();
      return;
    }
    long askedNanos = System.nanoTime();
    ask(entity, true)
        .whenCompleteAsync(
            (answer, failure) -> {
              if (failure != null) {
                meter.failed(failure.toString());
                return;
              }
              meter.acknowledged(entity, System.nanoTime() - askedNanos);
              next(entity, meter);
            },
            Runnable::run);
  }

  private CompletionStage<Tally.Answer> ask(int entity, boolean isMore) {
    return ask(entity, isMore, TIMEOUT);
  }

  CompletionStage<Tally.Answer> ask(int entity, boolean isMore, Duration timeout) {
    return ShardingContestant.TROUPE
        .sharding(nodes.get(entity % nodes.size()))
        .entityRefFor(Tally.TYPE, "tally-" + entity)
        .ask(replyTo -> new Tally.Count(isMore, 0, replyTo), timeout);
  }

  /** Returns how many events each entity has. */
  long[] counts(int entities) {
    return IntStream.range(0, entities)
        .mapToLong(entity -> ask(entity, false).toCompletableFuture().join().count())
        .toArray();
  }

  @Override
  public void close() {
    nodes.forEach(ActorSystem::terminate);
    nodes.forEach(node -> node.getWhenTerminated().toCompletableFuture().join());
  }
}

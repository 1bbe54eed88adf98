package io.troupe.sharding.internal.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.client.EventNotifier;
import io.troupe.sharding.internal.query.BatchSource.Batch;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.UniqueKillSwitch;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.Test;

class BatchSourceTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Batch<Long, String> NOTHING = new Batch<>(List.of(), 0L, true);

  private record Read(CompletableFuture<Batch<Long, String>> result) {}

  @Test
  void a_live_query_that_finds_nothing_reads_no_more_when_it_is_cancelled() {
    ActorTestKit kit = ActorTestKit.create();
    try {
      TestProbe<Read> reads = kit.createTestProbe();
      BatchSource<Long, String> batches =
          new BatchSource<>(
              from -> {
                Read read = new Read(new CompletableFuture<>());
                reads.ref().tell(read);
                return read.result();
              });
      Pair<CompletionStage<Done>, UniqueKillSwitch> query =
          batches
              .live(0L, at -> false, new EventNotifier(), Duration.ofMillis(1))
              .watchTermination(Keep.right())
              .viaMat(KillSwitches.single(), Keep.both())
              .to(Sink.ignore())
              .run(kit.system());
      reads.receiveMessage(PATIENCE).result().complete(NOTHING);
      Read second = reads.receiveMessage(PATIENCE);

      query.second().shutdown();
      assertThat(query.first()).succeedsWithin(PATIENCE);
      second.result().complete(NOTHING);

      reads.expectNoMessage();
    } finally {
      kit.shutdownTestKit();
    }
  }
}

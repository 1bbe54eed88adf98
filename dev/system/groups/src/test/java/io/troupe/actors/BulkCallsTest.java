package io.troupe.actors;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.spi.BulkCalls;
import io.troupe.actors.spi.Compatibility;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.actors.spi.Stages;
import io.troupe.protocols.NodeId;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One real node asks another. */
@Tag("ci")
@Timeout(120)
class BulkCallsTest {
  private static final NodeId SERVER = new NodeId("node-2");

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void requests_and_answers_of_any_size_arrive_whole_with_and_without_the_port(boolean hasPort) {
    try (LedgerCluster cluster = start("troupe.gateway.direct.enabled = " + hasPort)) {
      callsOf(cluster, "node-2").serve("echo", CompletableFuture::completedStage);
      List<byte[]> requests =
          IntStream.of(0, 1, 64 << 10, (64 << 10) + 1, 1 << 20, 9_000_000)
              .mapToObj(BulkCallsTest::noise)
              .toList();

      List<CompletionStage<byte[]>> answers =
          requests.stream().map(it -> callsOf(cluster, "node-1").ask(SERVER, "echo", it)).toList();

      for (int i = 0; i < requests.size(); i++) {
        assertThat(Arrays.mismatch(get(answers.get(i)), requests.get(i))).isEqualTo(-1);
      }
    }
  }

  @Test
  void a_call_fails_with_the_reason_if_the_server_fails_is_missing_is_full_or_stays_silent() {
    try (LedgerCluster cluster = start("")) {
      BulkCalls client = callsOf(cluster, "node-1");
      BulkCalls server = callsOf(cluster, "node-2");
      server.serve(
          "failing",
          request -> {
            throw new IllegalStateException("has no such page");
          });
      server.serve("silent", request -> new CompletableFuture<>());
      server.serve("echo", CompletableFuture::completedStage);

      assertThat(failureOf(client.ask(SERVER, "failing", noise(1)))).hasMessage("has no such page");
      assertThat(failureOf(client.ask(SERVER, "missing", noise(1)))).hasMessage("is not ready yet");
      assertThat(failureOf(client.ask(new NodeId("nobody"), "echo", noise(1))))
          .hasMessage("is unreachable");

      List<CompletionStage<byte[]>> held =
          Stream.generate(() -> client.ask(SERVER, "silent", noise(1))).limit(600).toList();
      assertThat(failureOf(held.getLast()).isBusy()).isTrue();
      assertThat(failureOf(held.getFirst())).hasMessage("does not answer");

      untilAsserted(() ->
          assertThat(get(client.ask(SERVER, "echo", noise(1)).exceptionally(busy -> noise(0))))
              .isEqualTo(noise(1)));
    }
  }

  private LedgerCluster start(String settings) {
    LedgerCluster cluster = LedgerCluster.start(directory, 2, settings);
    cluster.writeUntilCommitted("node-1", "+a");
    for (String node : cluster.running()) {
      ReplicaHost.get(cluster.system(node)).compatibility().require(Compatibility.NEWEST);
    }
    untilAsserted(
        () -> assertThat(ReplicaHost.get(cluster.system("node-1")).isReachable(SERVER)).isTrue());
    return cluster;
  }

  private static BulkCalls callsOf(LedgerCluster cluster, String node) {
    return ReplicaHost.get(cluster.system(node)).bulkCalls();
  }

  private static BulkCalls.Failed failureOf(CompletionStage<byte[]> call) {
    return (BulkCalls.Failed) get(call.handle((answer, failure) -> Stages.causeOf(failure)));
  }

  private static byte[] noise(int size) {
    byte[] bytes = new byte[size];
    new Random(size).nextBytes(bytes);
    return bytes;
  }
}

package io.troupe.sharding.internal.cluster.health;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.cluster.health.HealthMessage.Answer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LeaderQuotaTest {
  private final LeaderQuota quota = new LeaderQuota(true);
  private final CompletableFuture<Boolean> warmUp = new CompletableFuture<>();

  private OptionalInt at(int second, boolean hasStarted) {
    return quota.at(SECONDS.toNanos(second), hasStarted);
  }

  @Test
  void a_node_that_is_not_cold_has_no_quota() {
    assertThat(new LeaderQuota(false).at(0, false)).isEmpty();
  }

  @Test
  void a_cold_node_takes_nothing_until_it_has_started_and_is_warm() {
    assertThat(at(0, false)).hasValue(0);
    quota.await(warmUp);
    assertThat(at(5, true)).hasValue(0);
    warmUp.complete(true);
    assertThat(at(6, false)).hasValue(0);
    assertThat(at(7, true)).hasValue(1);
  }

  @Test
  void the_quota_doubles_in_two_seconds_and_ends_after_sixteen() {
    assertThat(IntStream.range(0, 8).map(step -> at(2 * step, true).orElseThrow()))
        .containsExactly(1, 2, 4, 8, 16, 32, 64, 128);
    assertThat(at(16, true)).isEmpty();
  }

  @Test
  void a_start_or_a_warm_up_that_never_ends_holds_the_quota_for_half_a_minute() {
    quota.await(warmUp);
    assertThat(at(100, false)).hasValue(0);
    assertThat(at(129, false)).hasValue(0);
    assertThat(at(130, false)).hasValue(1);
  }

  @Test
  void a_late_warm_up_does_not_lower_the_quota() {
    at(0, true);
    quota.await(warmUp);
    assertThat(at(4, true)).hasValue(4);
  }

  @Test
  void reports_with_a_quota_keep_their_bytes() {
    HealthSerializer serializer = new HealthSerializer();
    List<String> lines = new ArrayList<>();
    for (int shards : List.of(0, 4)) {
      Reports reports = new Reports();
      reports.nodes.values().forEach(node -> node.leaderQuota = OptionalInt.of(shards));
      Answer answer =
          new Answer(1, reports.report("a").with(Edition.NONE.replicas()), 0, OptionalLong.empty());
      byte[] bytes = serializer.toBinary(answer);
      assertThat(serializer.fromBinary(bytes, serializer.manifest(answer))).isEqualTo(answer);
      lines.add(HexFormat.of().formatHex(bytes));
    }

    assertThat(Path.of("src/test/resources/golden/health-quota-level-5.txt"))
        .hasContent(String.join("\n", lines));
  }
}

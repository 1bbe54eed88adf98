package io.troupe.bench.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.bench.driver.ClosedLoop.Done;
import java.util.List;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class ShareTest {
  private static final long SECOND = 1_000_000_000;

  private static MeasuredRun share(long operations, long failures, long latency, long nanos) {
    Histogram latencies = new ConcurrentHistogram(20 * SECOND, 3);
    latencies.recordValueWithCount(latency, operations);
    return MeasuredRun.ofLine(Share.of(new Done(operations, failures, latencies, nanos)).toLine());
  }

  @Test
  void percentiles_are_those_of_all_requests_and_rates_add_up() {
    Done sum =
        Share.sum(
            List.of(share(980, 1, 100, SECOND), share(20, 2, 900, 2 * SECOND), share(0, 0, 1, 0)));

    assertThat(sum.operations()).isEqualTo(1000);
    assertThat(sum.failures()).isEqualTo(3);
    assertThat(sum.latencies().getValueAtPercentile(98)).isEqualTo(100);
    assertThat(sum.latencies().getValueAtPercentile(99)).isEqualTo(900);
    assertThat(Math.round(sum.operations() * 1e9 / sum.nanos())).isEqualTo(990);
  }
}

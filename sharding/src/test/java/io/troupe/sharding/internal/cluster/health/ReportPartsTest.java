package io.troupe.sharding.internal.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.spi.ReplicaReport;
import io.troupe.protocols.GroupId;
import io.troupe.sharding.internal.cluster.health.HealthMessage.Answer;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReportPartsTest {
  private static final int SMALLEST_FRAME = 256 << 10;

  @ParameterizedTest
  @ValueSource(ints = {0, 1000, 1001, 10_000})
  void a_report_of_any_number_of_groups_passes_through_frames_of_artery(int groups) {
    NodeReport few = new Reports().report("a");
    SortedMap<GroupId, ReplicaReport> replicas = new TreeMap<>();
    for (int group = 0; group < groups; group++) {
      replicas.put(new GroupId("%064d".formatted(group)), few.replicas().get(Survey.RING));
    }
    HealthSerializer serializer = new HealthSerializer();
    ReportParts received = new ReportParts();

    for (Answer part : ReportParts.split(1, few.with(replicas))) {
      byte[] bytes = serializer.toBinary(part);
      assertThat(bytes.length).isLessThan(SMALLEST_FRAME / 2);
      assertThat(received.whole()).isNotDone();
      received.add((Answer) serializer.fromBinary(bytes, serializer.manifest(part)));
    }

    assertThat(received.whole()).isCompletedWithValue(few.with(replicas));
  }
}

package io.troupe.sharding.internal.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.spi.ReplicaReport;
import io.troupe.protocols.GroupId;
import io.troupe.sharding.internal.cluster.health.HealthMessage.Answer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReportPartsTest {
  private static final int SMALLEST_FRAME = 256 << 10;

  private static HealthMessage.Question question(OptionalLong edition) {
    return new HealthMessage.Question(
        new HealthMessage.Origin(Reports.id("b"), 1, 2), Optional.empty(), edition);
  }

  @Test
  void replicas_travel_only_to_a_node_that_lacks_their_edition() {
    NodeReport first = new Reports().report("a");
    NodeReport stopping =
        new Reports().with("a", a -> a.phase = NodeReport.Phase.STOPPING).report("a");
    NodeReport emptied = first.with(new TreeMap<>());

    Edition known = pass(Edition.NONE, first, 7, 3);
    assertThat(pass(known, stopping, 7, 0)).isSameAs(known);
    assertThat(pass(known, emptied, 8, 0).replicas()).isEmpty();
  }

  private static Edition pass(Edition known, NodeReport report, long edition, int sentReplicas) {
    ReportParts received = new ReportParts(known);
    Answer answer =
        ReportParts.split(question(OptionalLong.of(known.number())), report, edition).get(0);
    received.add(answer);
    assertThat(answer.report().replicas()).hasSize(sentReplicas);
    assertThat(received.whole()).isCompletedWithValue(report);
    return received.edition();
  }

  @Test
  void routine_questions_and_their_answers_keep_their_bytes() {
    HealthSerializer serializer = new HealthSerializer();
    HealthMessage.Question again = question(OptionalLong.of(7));
    List<String> lines = new ArrayList<>();
    for (HealthMessage message :
        List.of(
            question(OptionalLong.of(0)),
            again,
            ReportParts.split(again, new Reports().report("a"), 7).get(0))) {
      byte[] bytes = serializer.toBinary(message);
      assertThat(serializer.fromBinary(bytes, serializer.manifest(message))).isEqualTo(message);
      lines.add(serializer.manifest(message) + " " + HexFormat.of().formatHex(bytes));
    }

    assertThat(Path.of("src/test/resources/golden/health-edition-level-3.txt"))
        .hasContent(String.join("\n", lines));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1000, 1001, 10_000})
  void a_report_of_any_number_of_groups_passes_through_frames_of_artery(int groups) {
    NodeReport few = new Reports().report("a");
    SortedMap<GroupId, ReplicaReport> replicas = new TreeMap<>();
    for (int group = 0; group < groups; group++) {
      replicas.put(new GroupId("%064d".formatted(group)), few.replicas().get(Survey.RING));
    }
    HealthSerializer serializer = new HealthSerializer();
    ReportParts received = new ReportParts(Edition.NONE);

    for (Answer part : ReportParts.split(question(OptionalLong.empty()), few.with(replicas), 7)) {
      byte[] bytes = serializer.toBinary(part);
      assertThat(bytes.length).isLessThan(SMALLEST_FRAME / 2);
      assertThat(received.whole()).isNotDone();
      received.add((Answer) serializer.fromBinary(bytes, serializer.manifest(part)));
    }

    assertThat(received.whole()).isCompletedWithValue(few.with(replicas));
  }
}

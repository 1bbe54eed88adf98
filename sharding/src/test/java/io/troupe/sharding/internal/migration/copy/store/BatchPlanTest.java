package io.troupe.sharding.internal.migration.copy.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.base.OwnStates;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class BatchPlanTest {
  @Test
  void a_plan_has_the_same_id_and_bytes_as_ever() {
    List<Long> hashes = List.of(BatchPlan.hash("Cart|ä", 1), BatchPlan.hash("b", 300));
    String bytes = HexFormat.of().formatHex(BatchPlan.encode(7, hashes).toByteArray());

    assertThat(Path.of("src/test/resources/golden/copy-plan-level-4.txt"))
        .hasContent(OwnStates.COPY_PLAN + " " + bytes);
  }
}

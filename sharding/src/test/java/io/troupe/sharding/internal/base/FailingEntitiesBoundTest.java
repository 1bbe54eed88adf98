package io.troupe.sharding.internal.base;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.spi.FailingEntity;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FailingEntitiesBoundTest {

  @Test
  void a_type_whose_list_is_full_says_so_and_hides_no_other_type() {
    FailingEntities failing = new FailingEntities();
    IntStream.range(0, 10_050).forEach(i -> failing.put(entity("Cart", "id-" + i)));
    failing.put(entity("Item", "hat"));

    assertThat(failing.all()).hasSize(10_001);
    assertThat(failing.problems(new NodeId("node-1")))
        .map(Finding::line)
        .singleElement()
        .asString()
        .contains("node-1: at least 10000 of type Cart, 1 of type Item.");
  }

  private static FailingEntity entity(String type, String id) {
    return new FailingEntity(type, id, type + "|" + id, 0, "event", 1, "a bug", 0);
  }
}

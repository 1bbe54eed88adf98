package io.troupe.sharding.internal.entity.views;

import static io.troupe.sharding.internal.shard.machine.Commands.object;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TypeViewsTest {
  private static final View<String> VIEW = View.of("documents", String.class);

  /** An earlier release would refuse each further write of that entity, also after a rollback. */
  @Test
  void a_large_value_is_refused_while_an_earlier_release_may_host_its_entity() {
    assertThat(rowsAt(4, 15 << 10)).isOne();
    assertThatThrownBy(() -> rowsAt(4, 17 << 10)).hasMessageContaining("at most 16384 are stored");
    assertThat(rowsAt(5, 17 << 10)).isOne();
  }

  private static int rowsAt(int level, int bytes) {
    return new TypeViews(
            "Document",
            List.of(VIEW),
            (view, state) -> Map.of(ViewKey.of("key"), state),
            value -> object((String) value),
            () -> level)
        .rowsOf(VIEW, "id", "x".repeat(bytes), (id, view) -> false)
        .orElseThrow()
        .getRowsCount();
  }
}

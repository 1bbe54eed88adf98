package io.troupe.management.internal.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class IdListTest {
  private final IdList list = new IdList(100);
  private final String name = list.add(Optional.empty(), List.of("a")).idList();

  @Test
  void a_copy_gets_all_parts_once() {
    list.add(Optional.of(name), List.of("b"));

    assertThat(list.take(name)).containsExactly("a", "b");
    assertThatThrownBy(() -> list.take(name)).hasMessageContaining("send the ids again");
  }

  @Test
  void no_copy_gets_the_beginning_of_a_list_that_is_too_long() {
    assertThatThrownBy(() -> list.add(Optional.of(name), List.of("b", "c")))
        .hasMessageContaining("CopySource.withIds");
    assertThatThrownBy(() -> list.take(name)).hasMessageContaining("send the ids again");
  }
}

package io.troupe.sharding.internal.shard.machine.views;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.views.ReadView;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class RowCountTest {
  private static final byte[] POSITION = {7};

  private static RowCount full(int valueBytes) {
    RowCount count = new RowCount();
    boolean goesOn = true;
    while (goesOn) {
      goesOn = count.add(POSITION, valueBytes);
    }
    return count;
  }

  @Test
  void a_step_ends_after_many_rows_or_many_bytes() {
    assertThat(full(0).listing().getCount()).isEqualTo(RowCount.MAX_ROWS);
    assertThat(full(128 << 10).listing().getCount()).isEqualTo(8);
  }

  @Test
  void a_count_has_the_bytes_of_level_5() {
    ReadView query = ReadView.newBuilder().setOnlyCounts(true).build();

    assertThat(Path.of("src/test/resources/golden/count-level-5.txt"))
        .hasContent(
            "query %s\nlisting %s"
                .formatted(
                    HexFormat.of().formatHex(query.toByteArray()),
                    HexFormat.of().formatHex(full(128 << 10).listing().build().toByteArray())));
  }
}

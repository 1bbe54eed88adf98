package io.troupe.sharding.internal.shard.machine.views;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.views.ReadEntities;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class EntityListTest {

  @Test
  void the_queries_for_any_ids_and_for_types_have_the_bytes_of_level_7() {
    ReadEntities ids = ReadEntities.newBuilder().setOfAnyType(true).setLimit(20).build();
    ReadEntities types = ReadEntities.newBuilder().setOnlyTypes(true).build();

    assertThat(Path.of("src/test/resources/golden/entity-list-level-7.txt"))
        .hasContent(
            "ids %s\ntypes %s"
                .formatted(
                    HexFormat.of().formatHex(ids.toByteArray()),
                    HexFormat.of().formatHex(types.toByteArray())));
  }
}

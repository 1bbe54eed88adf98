package io.troupe.sharding.internal.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.cluster.health.DegradedShards.Replicas;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class DegradedShardsTest {
  private static final Replicas TWO_OF_THREE = new Replicas(2, 3);

  @Test
  void the_sentence_says_how_many_shards_are_served_with_how_many_replicas() {
    assertThat(new DegradedShards(List.of(), 7).sentence()).isEmpty();
    assertThat(new DegradedShards(Collections.nCopies(7, TWO_OF_THREE), 7).sentence())
        .contains("All 7 shards are served, with two of three replicas");
    assertThat(new DegradedShards(List.of(TWO_OF_THREE), 7).sentence())
        .contains("1 of 7 shards is served with two of three replicas");
    assertThat(new DegradedShards(List.of(new Replicas(4, 5), new Replicas(3, 5)), 7).sentence())
        .contains("2 of 7 shards are served with as few as three of five replicas");
  }
}

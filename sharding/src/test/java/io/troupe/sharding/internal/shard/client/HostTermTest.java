package io.troupe.sharding.internal.shard.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ActorPaths;
import org.junit.jupiter.api.Test;

class HostTermTest {
  private static ActorPath below(String names) {
    return ActorPaths.fromString("pekko://a/system/troupe-region-T/shard-3-1/" + names);
  }

  @Test
  void the_name_of_a_host_is_found_beside_the_name_or_the_id_of_its_entity() {
    assertThat(HostTerm.isPartOf("shard-3-1-a+b", below("a+b"))).isTrue();
    assertThat(HostTerm.isPartOf("a b@shard-3-1", below("a+b/child"))).isTrue();
  }

  @Test
  void an_id_that_only_looks_like_the_name_of_a_host_is_not_taken_for_it() {
    assertThat(HostTerm.isPartOf("T|shard-3-1", below("shard-3-1"))).isFalse();
    assertThat(HostTerm.isPartOf("shard-3-17", below("3-17"))).isFalse();
    assertThat(HostTerm.isPartOf("shard-4-1-a", below("a"))).isFalse();
    assertThat(HostTerm.isPartOf("shard-3-1-a", ActorPaths.fromString("pekko://a/user/a")))
        .isFalse();
  }
}

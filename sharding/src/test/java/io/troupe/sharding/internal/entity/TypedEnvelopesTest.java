package io.troupe.sharding.internal.entity;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Serializable;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.Test;

class TypedEnvelopesTest {
  private record OnlyForJavaSerialization() implements Serializable {}

  @Test
  void an_envelope_travels_only_at_level_2_and_only_if_it_has_a_serializer() {
    ActorTestKit kit = ActorTestKit.create();
    try {
      TypedEnvelopes upgraded = new TypedEnvelopes(kit.system(), () -> 2);

      assertThat(upgraded.travels("a text")).isTrue();
      assertThat(upgraded.travels(new Object())).isFalse();
      assertThat(upgraded.travels(new OnlyForJavaSerialization())).isFalse();
      assertThat(new TypedEnvelopes(kit.system(), () -> 1).travels("a text")).isFalse();
    } finally {
      kit.shutdownTestKit();
    }
  }
}

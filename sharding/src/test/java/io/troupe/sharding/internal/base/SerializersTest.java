package io.troupe.sharding.internal.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Serializable;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.Test;

class SerializersTest {
  private record OnlyForJavaSerialization() implements Serializable {}

  @Test
  void java_serialization_counts_as_no_serializer_while_it_is_off() {
    ActorTestKit kit = ActorTestKit.create();
    try {
      Serializers serializers = new Serializers(kit.system());

      assertThat(serializers.hasOneFor(String.class)).isTrue();
      assertThat(serializers.hasOneFor(Object.class)).isFalse();
      assertThat(serializers.hasOneFor(OnlyForJavaSerialization.class)).isFalse();
    } finally {
      kit.shutdownTestKit();
    }
  }
}

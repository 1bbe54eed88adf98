package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.Reply;
import org.junit.jupiter.api.Test;

/** Nodes with 24 MiB of heap get large writes, which each replica must be able to apply. */
@Steps.Given(settings = "troupe-simulation.heap = 24 MiB")
class SmallHeapTest extends StoreSteps {
  @Test
  void a_write_above_an_eighth_of_the_heap_is_refused_before_it_reaches_a_log() {
    assertThatThrownBy(() -> write(3100))
        .hasMessageContainingAll("max-object-bytes is 3145728", "-Xmx");
    assertThat(write(3000).hasRefused()).isFalse();
  }

  @Test
  @Given(settings = "troupe.sharding.max-object-bytes = 64 MiB")
  void a_largest_size_that_the_application_has_set_is_kept() {
    assertThat(write(3100).hasRefused()).isFalse();
  }

  private Reply write(int kibibytes) {
    Event.Builder event = Event.newBuilder().setSequenceNr(1);
    event.setManifest("x".repeat(kibibytes << 10));
    Append.Builder append =
        Append.newBuilder().setPersistenceId("large").setWriter("writer").addEvents(event);
    Command command = Command.newBuilder().setAppend(append).build();
    return world.get(world.shardsAt(0).get(0).write(command));
  }
}

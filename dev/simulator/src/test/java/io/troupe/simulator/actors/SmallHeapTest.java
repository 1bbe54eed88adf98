package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.Reply;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** Nodes with 24 MiB of heap get large writes, which each replica must be able to apply. */
class SmallHeapTest {
  @Test
  void a_write_above_an_eighth_of_the_heap_is_refused_before_it_reaches_a_log() {
    run(
        "",
        world -> {
          assertThatThrownBy(() -> write(world, 3100))
              .hasMessageContainingAll("max-object-bytes is 3145728", "-Xmx");
          assertThat(write(world, 3000).hasRefused()).isFalse();
        });
  }

  @Test
  void a_largest_size_that_the_application_has_set_is_kept() {
    run(
        "troupe.sharding.max-object-bytes = 64 MiB",
        world -> assertThat(write(world, 3100).hasRefused()).isFalse());
  }

  private static void run(String settings, Consumer<StoreWorld> test) {
    String all = "troupe-simulation.heap = 24 MiB\n" + settings;
    new StoreWorld(3, "ring", all, entity -> Behaviors.empty(), test).run();
  }

  private static Reply write(StoreWorld world, int kibibytes) {
    Event.Builder event = Event.newBuilder().setSequenceNr(1);
    event.setManifest("x".repeat(kibibytes << 10));
    Append.Builder append =
        Append.newBuilder().setPersistenceId("large").setWriter("writer").addEvents(event);
    Command command = Command.newBuilder().setAppend(append).build();
    CompletableFuture<Reply> reply = world.shardsAt(0).get(0).write(command).toCompletableFuture();
    world.await("the write does not end", reply::isDone);
    return reply.join();
  }
}

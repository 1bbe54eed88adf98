package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.client.Shard;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import troupe.shaded.protobuf.ByteString;

/** A shard whose database asks its writers to pause. */
class PacedWritesTest extends StoreSteps {
  private static final Duration PAUSE = Duration.ofMillis(400);
  private static final Duration SOON = Duration.ofMillis(50);

  private int written;

  @Override
  String watchedGroup() {
    return "shard-0";
  }

  /** Returns the shard that is written to from now on. */
  private Shard keepWriting(int eventBytes) {
    world.all().forEach(node -> node.stateDisk().askForPause(PAUSE));
    Shard shard = world.shardsAt(0).get(0);
    writeOneAfterTheOther(shard, ByteString.copyFrom(new byte[eventBytes]));
    world.runAll();
    return shard;
  }

  private void writeOneAfterTheOther(Shard shard, ByteString payload) {
    Event.Builder event = Event.newBuilder().setSequenceNr(1).setManifestBytes(payload);
    Append.Builder append = Append.newBuilder().setPersistenceId("id" + written).addEvents(event);
    shard
        .write(Command.newBuilder().setAppend(append).build())
        .thenRun(() -> {
          written++;
          writeOneAfterTheOther(shard, payload);
        });
  }

  @Test
  void large_writes_come_one_for_each_pause_and_reads_do_not_wait() {
    Shard shard = keepWriting(20_000);
    int leader = world.leader().orElseThrow();
    for (int read = 0; read < PAUSE.multipliedBy(10).dividedBy(SOON); read++) {
      CompletableFuture<Reply> answer = shard.newest("id0", 0).toCompletableFuture();
      world.runAll();
      world.pass(SOON);
      assertThat(answer).isCompleted();
    }

    assertThat(written).isBetween(9, 11);
    assertThat(world.leader()).hasValue(leader);
  }

  @Test
  void small_writes_hardly_wait() {
    keepWriting(10);
    world.pass(PAUSE);

    assertThat(written).isGreaterThan(10);
  }
}

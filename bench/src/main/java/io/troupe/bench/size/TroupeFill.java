package io.troupe.bench.size;

import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.CopiedEvents;
import io.troupe.sharding.internal.proto.store.CopyEvents;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.store.SaveSnapshot;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.testkit.multijvm.Waiting;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import troupe.shaded.protobuf.UnsafeByteOperations;

/**
 * Stores a {@link Dataset} through the shards' logs, with the commands of an import. Starting the
 * entities would take most of the time.
 */
final class TroupeFill {
  /** As many as surely fit into one entry of a log. */
  private static final int EVENTS_IN_COMMAND = 96;

  private static final int STATES_UNDER_WAY = 1_024;

  private final Dataset data;
  private final StoreNode node;
  private final Shards shards;
  private final List<Batch> batches = new ArrayList<>();
  private long bytes;

  private TroupeFill(ActorSystem<?> system, Dataset data) {
    this.data = data;
    this.node = StoreNode.get(system);
    this.shards = Waiting.get(node.shards().open());
    shards.all().forEach(shard -> batches.add(new Batch(shard)));
  }

  /** Returns the bytes of all events, snapshots and states. */
  static long run(ActorSystem<?> system, Dataset data) {
    TroupeFill fill = new TroupeFill(system, data);
    data.writeTo(fill::addEvent);
    fill.batches.forEach(Batch::send);
    fill.batches.forEach(batch -> requireDone(batch.sent));
    fill.addStates();
    return fill.bytes;
  }

  private void addEvent(int entity, int number) {
    String id = Dataset.persistenceId(entity);
    long micros = node.run().currentMicros();
    Event.Builder event =
        Event.newBuilder()
            .setSequenceNr(number)
            .setTimestamp(micros / 1_000)
            .addTags(Dataset.tag(Dataset.tagOf(entity)))
            .setEvent(serialized(data.event(entity, number)));
    batches
        .get(shards.numberOf(id))
        .add(
            Append.newBuilder()
                .setPersistenceId(id)
                .setWriter(Dataset.writerOf(entity))
                .setAfter(number - 1)
                .setClock(micros)
                .addEvents(event));
  }

  private void addStates() {
    Queue<CompletionStage<Reply>> underWay = new ArrayDeque<>();
    for (int entity : data.withStates()) {
      String id = Dataset.persistenceId(entity);
      String stateId = Dataset.stateId(entity);
      byte[] state = data.state(entity);
      long millis = System.currentTimeMillis();
      SaveSnapshot.Builder save =
          SaveSnapshot.newBuilder()
              .setPersistenceId(id)
              .setSnapshot(
                  Snapshot.newBuilder()
                      .setSequenceNr(1)
                      .setTimestamp(millis)
                      .setState(serialized(state)));
      ChangeState.Builder change =
          ChangeState.newBuilder()
              .setPersistenceId(stateId)
              .setRevision(1)
              .setChange(1)
              .setTimestamp(millis)
              .setState(serialized(state));
      underWay.add(shards.of(id).write(Command.newBuilder().setSaveSnapshot(save).build()));
      underWay.add(shards.of(stateId).write(Command.newBuilder().setChangeState(change).build()));
      while (underWay.size() > STATES_UNDER_WAY) {
        requireDone(underWay.remove());
      }
    }
    underWay.forEach(TroupeFill::requireDone);
  }

  private Serialized.Builder serialized(byte[] payload) {
    bytes += payload.length;
    return Serialized.newBuilder()
        .setSerializerId(Document.SERIALIZER)
        .setManifest(Document.MANIFEST)
        .setPayload(UnsafeByteOperations.unsafeWrap(payload));
  }

  private static void requireDone(CompletionStage<Reply> write) {
    Reply reply = Waiting.get(write);
    if (reply.hasRefused()) {
      throw new IllegalStateException("a write of the fill is refused: " + reply);
    }
  }

  /**
   * The next command of a shard. One command is under way at a time, so that none overtakes
   * another.
   */
  private static final class Batch {
    private final Shard shard;
    private final CopyEvents.Builder events = CopyEvents.newBuilder().setSource(1);
    private CompletionStage<Reply> sent =
        CompletableFuture.completedStage(Reply.getDefaultInstance());

    private Batch(Shard shard) {
      this.shard = shard;
    }

    private void add(Append.Builder append) {
      events.addParts(CopiedEvents.newBuilder().setAppend(append));
      if (events.getPartsCount() == EVENTS_IN_COMMAND) {
        send();
      }
    }

    private void send() {
      requireDone(sent);
      sent = shard.write(Command.newBuilder().setCopyEvents(events).build());
      events.clearParts();
    }
  }
}

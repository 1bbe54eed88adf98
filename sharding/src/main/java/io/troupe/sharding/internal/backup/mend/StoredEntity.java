package io.troupe.sharding.internal.backup.mend;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.troupe.sharding.internal.admin.job.Refusal;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.rows.Deliveries;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.ReadDeliveries;
import io.troupe.sharding.internal.proto.store.Criteria;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.MendStatus;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadEvents;
import io.troupe.sharding.internal.proto.store.ReadMendStatus;
import io.troupe.sharding.internal.proto.store.ReadSnapshot;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import troupe.shaded.protobuf.MessageLite;
import troupe.shaded.protobuf.Parser;

/**
 * Reads one entity from its shard, without disturbing it. The entity may write between two reads.
 * The shard then refuses the mend, as the version of the status is outdated.
 */
record StoredEntity(Shard shard, String id, MendStatus status) {
  private static final int MAX_SHOWN_DELIVERIES = 10;

  static CompletionStage<StoredEntity> read(Shard shard, String id) {
    return shard
        .read(
            Query.newBuilder()
                .setMendStatus(ReadMendStatus.newBuilder().setPersistenceId(id))
                .build())
        .thenApply(
            page -> new StoredEntity(shard, id, parse(page.getItems(0), MendStatus.parser())));
  }

  long newest() {
    return status.getNewest();
  }

  /** Returns the snapshot from which the entity recovers, or the default instance. */
  CompletionStage<Snapshot> newestSnapshot() {
    return snapshot(Long.MAX_VALUE, Long.MAX_VALUE)
        .thenCompose(
            top ->
                top.getSequenceNr() <= newest()
                    ? completedStage(top)
                    : shard
                        .newest(id, 0)
                        .thenCompose(
                            now -> {
                              if (top.getSequenceNr() > now.getDone().getNewest()) {
                                throw new Refusal(
                                    "its snapshot at %d is beyond its last event, so its events are not all in this store"
                                        .formatted(top.getSequenceNr()));
                              }
                              return snapshot(newest(), Long.MAX_VALUE);
                            }));
  }

  /** Returns the newest snapshot within inclusive bounds, or the default instance. */
  CompletionStage<Snapshot> snapshot(long maxSequenceNr, long maxMillis) {
    Criteria.Builder criteria =
        Criteria.newBuilder().setMaxSequenceNr(maxSequenceNr).setMaxTimestamp(maxMillis);
    return shard
        .read(
            Query.newBuilder()
                .setSnapshot(ReadSnapshot.newBuilder().setPersistenceId(id).setCriteria(criteria))
                .build())
        .thenApply(
            page ->
                page.getItemsCount() == 0
                    ? Snapshot.getDefaultInstance()
                    : parse(page.getItems(0), Snapshot.parser()));
  }

  /** Returns a page of the events in a range. It has no event if there are no more. */
  CompletionStage<History> events(long after, long to) {
    ReadEvents.Builder range =
        ReadEvents.newBuilder().setPersistenceId(id).setFrom(after + 1).setTo(to);
    return shard
        .read(Query.newBuilder().setEvents(range).build())
        .thenApply(
            page -> {
              History.Builder history = History.newBuilder().setPersistenceId(id);
              for (Item item : page.getItemsList()) {
                history.addEvents(parse(item, EventRecord.parser())).setHighest(item.getNumber());
              }
              return history.build();
            });
  }

  /** Returns a sentence for each of the first sends and timers that wait. */
  CompletionStage<List<String>> waiting() {
    return shard
        .readRows(
            Query.newBuilder().setDeliveries(ReadDeliveries.newBuilder().setPersistenceId(id)))
        .thenApply(reply -> describe(reply.getDeliveries()));
  }

  private static List<String> describe(Deliveries page) {
    List<String> notes = new ArrayList<>();
    page.getDeliveriesList().stream()
        .limit(MAX_SHOWN_DELIVERIES)
        .map(Delivery::getId)
        .forEach(
            it ->
                notes.add(
                    "%s still waits, with the number %d"
                        .formatted(
                            it.hasTimer()
                                ? "its timer " + it.getTimer()
                                : "its send to " + it.getReceiver(),
                            it.getNumber())));
    if (!page.getIsEnd() || page.getDeliveriesCount() > notes.size()) {
      notes.add("more sends or timers wait: `troupe entity TYPE ID` lists them");
    }
    return notes;
  }

  private static <M extends MessageLite> M parse(Item item, Parser<M> parser) {
    return Overlay.parse(item.getBytes().asReadOnlyByteBuffer(), parser);
  }
}

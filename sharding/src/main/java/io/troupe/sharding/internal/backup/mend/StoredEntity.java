package io.troupe.sharding.internal.backup.mend;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.rows.Deliveries;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.ReadDeliveries;
import io.troupe.sharding.internal.proto.store.Criteria;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.MendRecord;
import io.troupe.sharding.internal.proto.store.MendStatus;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadEvents;
import io.troupe.sharding.internal.proto.store.ReadMendStatus;
import io.troupe.sharding.internal.proto.store.ReadSnapshot;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import troupe.shaded.protobuf.MessageLite;
import troupe.shaded.protobuf.Parser;

/**
 * Reads one entity from its shard, without disturbing it. The entity may write between two reads.
 * The shard then refuses the mend, as the version of the status is outdated.
 *
 * @param newestSnapshot from which the entity recovers, or the default instance
 */
record StoredEntity(Shard shard, String id, MendStatus status, Snapshot newestSnapshot) {
  private static final int MAX_SHOWN_DELIVERIES = 10;

  /**
   * The sends and timers that wait.
   *
   * @param timers the timers and calls, without their commands
   * @param isComplete false if there are more
   */
  record Waiting(
      List<DeliveryId> ids, Map<Long, Delivery> calls, List<Delivery> timers, boolean isComplete) {
    /** Returns a sentence for each of the first ones. */
    List<String> notes() {
      List<String> notes = new ArrayList<>();
      ids.stream()
          .limit(MAX_SHOWN_DELIVERIES)
          .forEach(it ->
              notes.add(
                  "%s still waits, with the number %d".formatted(nameOf(it), it.getNumber())));
      if (!isComplete || ids.size() > notes.size()) {
        notes.add("more outbox messages or timers wait: `troupe entity TYPE ID` lists them");
      }
      return notes;
    }

    private String nameOf(DeliveryId id) {
      Delivery call = calls.get(id.getNumber());
      if (call != null) {
        return "its call " + call.getCall().getKind();
      }
      return id.hasTimer()
          ? "its timer " + id.getTimer()
          : "its outbox message to " + id.getReceiver();
    }
  }

  static CompletionStage<StoredEntity> read(Shard shard, String id) {
    return statusOf(shard, id)
        .thenCompose(status ->
            new StoredEntity(shard, id, status, Snapshot.getDefaultInstance())
                .withNewestSnapshot());
  }

  static CompletionStage<MendStatus> statusOf(Shard shard, String id) {
    return shard
        .read(
            Query.newBuilder()
                .setMendStatus(ReadMendStatus.newBuilder().setPersistenceId(id))
                .build())
        .thenApply(page -> parse(page.getItems(0), MendStatus.parser()));
  }

  long newest() {
    return status.getNewest();
  }

  /** Returns the highest sequence number, which a copy may have put beyond the newest event. */
  long highest() {
    return Math.max(newest(), status.getSkippedTo());
  }

  /**
   * A busy entity may have gone on, and deleted its older snapshots. The version stays outdated.
   */
  private CompletionStage<StoredEntity> withNewestSnapshot() {
    return snapshot(Long.MAX_VALUE, Long.MAX_VALUE)
        .thenCompose(top ->
            top.getSequenceNr() <= highest()
                ? completedStage(new StoredEntity(shard, id, status, top))
                : shard
                    .newest(id, 0)
                    .thenApply(reply -> {
                      long now = reply.getDone().getNewest();
                      if (top.getSequenceNr() > now) {
                        throw new Refusal(
                            "its snapshot at %d is beyond its last event, so its events are not all in this store"
                                .formatted(top.getSequenceNr()));
                      }
                      return new StoredEntity(
                          shard, id, status.toBuilder().setNewest(now).build(), top);
                    }));
  }

  /** Returns the sequence number of the mend on which its state must rest; 0 if there is none. */
  long mendedAt() {
    return Math.max(
        newestSnapshot.getMendedAt(),
        status.getMendedAt() > status.getDeletedTo() ? status.getMendedAt() : 0);
  }

  /** Returns its mends. Without a stored list, only the record of the last mend may tell of one. */
  MendList mends() {
    long at = mendedAt();
    if (newestSnapshot.getMendsCount() > 0 && newestSnapshot.getMendedAt() == at) {
      return MendList.of(newestSnapshot);
    }
    MendRecord last = status.getLast();
    if (last.getDropFrom() == at && last.getRequest().startsWith(MendRequest.ToEvent.WORDS)) {
      long to = Long.parseLong(last.getRequest().substring(MendRequest.ToEvent.WORDS.length()));
      if (replacedMends().end() <= to) {
        return replacedMends().plus(to, at);
      }
    }
    return MendList.unknownUpTo(at);
  }

  /** Returns the mends that it had before its last mend. */
  MendList replacedMends() {
    return status.getLast().getSnapshotsList().stream()
        .findFirst()
        .map(MendList::of)
        .orElse(MendList.NONE);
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
        .thenApply(page ->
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
        .thenApply(page -> {
          History.Builder history = History.newBuilder().setPersistenceId(id);
          for (Item item : page.getItemsList()) {
            history.addEvents(parse(item, EventRecord.parser())).setHighest(item.getNumber());
          }
          return history.build();
        });
  }

  /** Returns the sends and timers that wait, from at most so many pages. */
  CompletionStage<Waiting> waiting(Steps steps, int maxPages) {
    List<DeliveryId> ids = new ArrayList<>();
    Map<Long, Delivery> calls = new HashMap<>();
    List<Delivery> timers = new ArrayList<>();
    AtomicInteger pages = new AtomicInteger();
    AtomicBoolean isComplete = new AtomicBoolean();
    ReadDeliveries.Builder next = ReadDeliveries.newBuilder().setPersistenceId(id);
    return steps
        .repeat(() ->
            shard
                .readRows(Query.newBuilder().setDeliveries(next))
                .thenApply(reply -> {
                  Deliveries page = reply.getDeliveries();
                  for (Delivery delivery : page.getDeliveriesList()) {
                    ids.add(delivery.getId());
                    if (delivery.getId().hasTimer()) {
                      timers.add(delivery.toBuilder().clearCommand().build());
                    }
                    if (delivery.hasCall()) {
                      calls.put(delivery.getId().getNumber(), delivery);
                    }
                    next.setAfter(delivery.getId().toBuilder().clearPersistenceId());
                  }
                  isComplete.set(page.getIsEnd());
                  return !page.getIsEnd() && pages.incrementAndGet() < maxPages;
                }))
        .thenApply(all -> new Waiting(ids, calls, timers, isComplete.get()));
  }

  private static <M extends MessageLite> M parse(Item item, Parser<M> parser) {
    return Overlay.parse(item.getBytes().asReadOnlyByteBuffer(), parser);
  }
}

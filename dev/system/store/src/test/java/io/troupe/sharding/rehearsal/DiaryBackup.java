package io.troupe.sharding.rehearsal;

import io.troupe.sharding.internal.backup.format.BackupWriter;
import io.troupe.sharding.internal.backup.format.Targets;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.DurableState;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.backup.Moment;
import io.troupe.sharding.internal.proto.backup.SavedReceipt;
import io.troupe.sharding.internal.proto.backup.SavedSnapshot;
import io.troupe.sharding.internal.proto.rows.CommandKey;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.Receipt;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.rehearsal.Diary.Text;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import troupe.shaded.protobuf.ByteString;

/** Writes a full backup of diaries, without a cluster. */
final class DiaryBackup {
  static final long MILLIS = 1_800_000_000_000L;

  private final URI target;
  private final BackupWriter writer;
  private long timers;

  DiaryBackup(Path directory) throws IOException {
    this(directory, Optional.empty());
  }

  DiaryBackup(Path directory, Optional<Path> keyFile) throws IOException {
    this.target = Files.createDirectories(directory.resolve("backups")).toUri();
    this.writer = BackupWriter.full(Targets.open(target, keyFile), MILLIS, new Random(1));
  }

  private static Serialized bytesOf(Text object) {
    return Serialized.newBuilder()
        .setSerializerId(Diary.SERIALIZER)
        .setManifest(object.getClass().getName())
        .setPayload(ByteString.copyFromUtf8(object.text()))
        .build();
  }

  /** Adds the events that follow the deleted ones. */
  void events(String id, long deletedTo, List<? extends Text> events) throws IOException {
    History.Builder history =
        History.newBuilder()
            .setPersistenceId(id)
            .setDeletedTo(deletedTo)
            .setHighest(deletedTo + events.size());
    long number = deletedTo;
    for (Text event : events) {
      if (history.getEventsCount() == 1_000) {
        writer.add(BackupRecord.newBuilder().setHistory(history).build());
        history.clearEvents();
      }
      history.addEvents(
          EventRecord.newBuilder()
              .setPrevious(number)
              .setEvent(Event.newBuilder().setSequenceNr(number + 1).setEvent(bytesOf(event))));
      number++;
    }
    writer.add(BackupRecord.newBuilder().setHistory(history).build());
  }

  void snapshot(String id, long number, Text state) throws IOException {
    snapshot(id, number, state, 0);
  }

  void snapshot(String id, long number, Text state, long mendedAt) throws IOException {
    Snapshot.Builder snapshot =
        Snapshot.newBuilder().setSequenceNr(number).setMendedAt(mendedAt).setState(bytesOf(state));
    writer.add(
        BackupRecord.newBuilder()
            .setSnapshot(SavedSnapshot.newBuilder().setPersistenceId(id).setSnapshot(snapshot))
            .build());
  }

  void state(String id, Text state) throws IOException {
    StateRecord.Builder stored = StateRecord.newBuilder().setRevision(1).setState(bytesOf(state));
    writer.add(
        BackupRecord.newBuilder()
            .setState(DurableState.newBuilder().setPersistenceId(id).setState(stored))
            .build());
  }

  void timer(String id, Text command) throws IOException {
    DeliveryId.Builder name =
        DeliveryId.newBuilder().setPersistenceId(id).setTimer("plan").setNumber(++timers);
    writer.add(
        BackupRecord.newBuilder()
            .setDelivery(Delivery.newBuilder().setId(name).setCommand(bytesOf(command)))
            .build());
  }

  void reply(String id, long expires, Text reply) throws IOException {
    SavedReceipt.Builder receipt =
        SavedReceipt.newBuilder()
            .setPersistenceId(id)
            .setKey(CommandKey.newBuilder().setGiven("key " + expires))
            .setReceipt(Receipt.newBuilder().setExpires(expires).setReply(bytesOf(reply)));
    writer.add(BackupRecord.newBuilder().setReceipt(receipt).build());
  }

  URI complete() throws IOException {
    writer.complete(Moment.newBuilder().setMillis(MILLIS).setShards(3).build());
    return target;
  }
}

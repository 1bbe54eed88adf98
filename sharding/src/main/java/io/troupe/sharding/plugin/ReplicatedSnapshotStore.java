package io.troupe.sharding.plugin;

import com.typesafe.config.Config;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.plugin.Pending;
import io.troupe.persistence.plugin.Settings;
import io.troupe.sharding.internal.client.HostTerm;
import io.troupe.sharding.internal.journal.Claims;
import io.troupe.sharding.internal.journal.PayloadCodec;
import io.troupe.sharding.internal.journal.Plugins;
import io.troupe.sharding.internal.journal.Recovery;
import io.troupe.sharding.internal.journal.Results;
import io.troupe.sharding.internal.pekko.RecoveryMessages;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Criteria;
import io.troupe.sharding.internal.proto.store.DeleteSnapshots;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadSnapshot;
import io.troupe.sharding.internal.proto.store.SaveSnapshot;
import io.troupe.sharding.internal.proto.store.Snapshot;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.snapshot.japi.SnapshotStore;
import scala.PartialFunction;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;
import scala.jdk.javaapi.OptionConverters;
import scala.runtime.BoxedUnit;
import troupe.shaded.protobuf.InvalidProtocolBufferException;

/**
 * The plugin {@code troupe.sharding.snapshot-store}; Pekko creates it. A confirmed snapshot is on
 * the disks of a majority of its shard's replicas.
 */
public final class ReplicatedSnapshotStore extends SnapshotStore {
  private static final String PATH = "troupe.sharding.snapshot-store";

  private final Plugins plugins;
  private final PayloadCodec objects;
  private final Pending pending;

  public ReplicatedSnapshotStore(Config config, String path) {
    Settings.rejectUnknownKeys(config, path, PATH);
    this.plugins = Plugins.get(context().system());
    this.objects = new PayloadCodec(context().system());
    this.pending = new Pending(plugins.executor());
  }

  @Override
  public void aroundReceive(PartialFunction<Object, BoxedUnit> receive, Object message) {
    RecoveryMessages.asLoad(message)
        .ifPresentOrElse(load -> load(load, sender()), () -> super.aroundReceive(receive, message));
  }

  /**
   * An actor asks for this first when it recovers. The events after the snapshot must still be
   * there when they are read, so the id is taken over before.
   */
  private void load(RecoveryMessages.Load load, ActorRef actor) {
    String id = load.persistenceId();
    Recovery recovery = plugins.recoveries().beginSnapshot(actor, id);
    if (load.wantsNone()) {
      recovery.tell(RecoveryMessages.loaded(load, Optional.empty()));
      return;
    }
    Claims claims = plugins.claims();
    claims
        .afterDeletions(id)
        .thenCompose(done -> claims.take(id, HostTerm.of(actor.path()), recovery::isAbandoned))
        .thenCompose(
            taken ->
                read(id, load.limited(), recovery::isAbandoned)
                    .thenAccept(
                        found ->
                            recovery.tell(
                                RecoveryMessages.loaded(load, found),
                                new Recovery.LoadedSnapshot(
                                    taken.claim(),
                                    found.map(it -> it.metadata().sequenceNr()).orElse(0L)))))
        .exceptionally(
            failure -> {
              recovery.tell(RecoveryMessages.loadFailed(Results.causeOf(failure)));
              return null;
            });
  }

  @Override
  public Future<Optional<SelectedSnapshot>> doLoadAsync(
      String persistenceId, SnapshotSelectionCriteria criteria) {
    return FutureConverters.asScala(read(persistenceId, criteria, () -> false));
  }

  private CompletionStage<Optional<SelectedSnapshot>> read(
      String persistenceId, SnapshotSelectionCriteria criteria, BooleanSupplier isAbandoned) {
    ReadSnapshot.Builder which =
        ReadSnapshot.newBuilder().setPersistenceId(persistenceId).setCriteria(encoded(criteria));
    return plugins.read(
        persistenceId,
        Query.newBuilder().setSnapshot(which),
        isAbandoned,
        page ->
            page.getItemsList().stream()
                .findFirst()
                .map(item -> plugins.mayTakeLong(() -> decode(persistenceId, item))));
  }

  private SelectedSnapshot decode(String persistenceId, Item item) {
    Snapshot snapshot;
    try {
      snapshot = Snapshot.parseFrom(item.getBytes());
    } catch (InvalidProtocolBufferException e) {
      throw new JournalException.Damaged("a snapshot is not readable", e);
    }
    SnapshotMetadata metadata =
        new SnapshotMetadata(persistenceId, snapshot.getSequenceNr(), snapshot.getTimestamp());
    return SelectedSnapshot.create(
        snapshot.hasMetadata()
            ? metadata.withMetadata(objects.deserialize(snapshot.getMetadata()))
            : metadata,
        objects.deserialize(snapshot.getState()));
  }

  @Override
  public Future<Void> doSaveAsync(SnapshotMetadata metadata, Object state) {
    return Results.nothing(
        write(metadata.persistenceId(), () -> plugins.mayTakeLong(() -> save(metadata, state))));
  }

  private Command.Builder save(SnapshotMetadata metadata, Object state) {
    Snapshot.Builder snapshot =
        Snapshot.newBuilder()
            .setSequenceNr(metadata.sequenceNr())
            .setTimestamp(metadata.timestamp())
            .setState(objects.serialize(state));
    OptionConverters.toJava(metadata.metadata())
        .ifPresent(extra -> snapshot.setMetadata(objects.serialize(extra)));
    return Command.newBuilder()
        .setSaveSnapshot(
            SaveSnapshot.newBuilder()
                .setPersistenceId(metadata.persistenceId())
                .setSnapshot(snapshot)
                .setHost(plugins.store().host()));
  }

  @Override
  public Future<Void> doDeleteAsync(SnapshotMetadata metadata) {
    long timestamp = metadata.timestamp();
    return delete(
        metadata.persistenceId(),
        Criteria.newBuilder()
            .setMinSequenceNr(metadata.sequenceNr())
            .setMaxSequenceNr(metadata.sequenceNr())
            .setMinTimestamp(timestamp)
            .setMaxTimestamp(timestamp == 0 ? Long.MAX_VALUE : timestamp));
  }

  @Override
  public Future<Void> doDeleteAsync(String persistenceId, SnapshotSelectionCriteria criteria) {
    return delete(persistenceId, encoded(criteria));
  }

  private Future<Void> delete(String persistenceId, Criteria.Builder criteria) {
    CompletionStage<Done> deleted =
        write(
            persistenceId,
            () ->
                Command.newBuilder()
                    .setDeleteSnapshots(
                        DeleteSnapshots.newBuilder()
                            .setPersistenceId(persistenceId)
                            .setCriteria(criteria)
                            .setHost(plugins.store().host())));
    return Results.nothing(plugins.claims().noteDeletion(persistenceId, deleted));
  }

  private CompletionStage<Done> write(String persistenceId, Supplier<Command.Builder> command) {
    return pending.after(persistenceId, () -> plugins.write(persistenceId, command.get()));
  }

  private static Criteria.Builder encoded(SnapshotSelectionCriteria criteria) {
    return Criteria.newBuilder()
        .setMinSequenceNr(criteria.minSequenceNr())
        .setMaxSequenceNr(criteria.maxSequenceNr())
        .setMinTimestamp(criteria.minTimestamp())
        .setMaxTimestamp(criteria.maxTimestamp());
  }
}

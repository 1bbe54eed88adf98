package io.troupe.sharding.internal.node.plugins.journal;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.spi.Stages;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.internal.pekko.RecoveryMessages;
import io.troupe.persistence.plugin.Pending;
import io.troupe.persistence.plugin.Recovery;
import io.troupe.sharding.internal.base.PluginKind;
import io.troupe.sharding.internal.base.pekko.FailedRecovery;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Criteria;
import io.troupe.sharding.internal.proto.store.DeleteSnapshots;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadSnapshot;
import io.troupe.sharding.internal.proto.store.SaveSnapshot;
import io.troupe.sharding.internal.proto.store.Snapshot;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.OptionConverters;
import troupe.shaded.protobuf.InvalidProtocolBufferException;

/** Saves, deletes and loads the snapshots of persistent actors. Thread-safe. */
public final class SnapshotStorage {
  /** Has the journal fail a recovery, too, which goes on if its snapshot is optional. */
  record Refused(String why) implements Recovery.Takeover {}

  private final @Nullable String refusal;
  private final Plugins plugins;
  private final TypesOnPekko onPekko;
  private final PayloadCodec payloads;
  private final Pending pending;

  /** Makes the storage of the snapshot store with this section and id. */
  public SnapshotStorage(ActorSystem system, Config config, String id) {
    PluginIds.check(config, id, PluginKind.SNAPSHOTS);
    this.refusal = StandIns.refusal(system.settings().config(), config, id).orElse(null);
    this.plugins = Plugins.of(system, id);
    this.onPekko = new TypesOnPekko(system, id, PluginKind.SNAPSHOTS);
    this.payloads = new PayloadCodec(system);
    this.pending = new Pending(plugins.executor());
  }

  /**
   * Sends an actor its snapshot, for which it asks first when it recovers. The events after the
   * snapshot must still be there when they are read, so the id is taken over before.
   */
  public void recover(RecoveryMessages.Load load, ActorRef actor) {
    String id = load.persistenceId();
    Recovery recovery = plugins.recoveries().beginSnapshot(actor, id);
    if (refusal != null) {
      recovery.tell(
          RecoveryMessages.loadFailed(new TroupeConfigurationException(refusal)),
          new Recovery.LoadedSnapshot(new Refused(refusal), 0));
      return;
    } else if (load.wantsNone()) {
      recovery.tell(RecoveryMessages.loaded(load, Optional.empty()));
      return;
    }
    plugins.shards().actorsOfOtherIds().recovers(id, actor);
    Claims claims = plugins.claims();
    claims
        .afterDeletions(id)
        .thenRun(() -> onPekko.check(actor.path()))
        .thenCompose(done -> claims.take(id, Claimant.of(actor), recovery::isAbandoned))
        // The fence must stand until it has refused the snapshots of this node's earlier actors.
        .thenCompose(taken ->
            taken.isFenced()
                ? pending.nowOrAfter(id, () -> send(load, taken, recovery))
                : send(load, taken, recovery))
        .exceptionally(failure -> {
          recovery.tell(RecoveryMessages.loadFailed(Stages.causeOf(failure)));
          return null;
        });
  }

  private CompletionStage<Void> send(
      RecoveryMessages.Load load, Claims.Taken taken, Recovery recovery) {
    CompletionStage<Optional<SelectedSnapshot>> snapshot =
        taken.hasNoSnapshot()
            ? CompletableFuture.completedStage(Optional.empty())
            : load(load.persistenceId(), load.limited(), recovery::isAbandoned);
    return snapshot.thenAccept(found ->
        recovery.tell(
            RecoveryMessages.loaded(load, found),
            new Recovery.LoadedSnapshot(
                taken, found.map(it -> it.metadata().sequenceNr()).orElse(0L))));
  }

  /** Returns the newest snapshot that fulfils the criteria. */
  public CompletionStage<Optional<SelectedSnapshot>> load(
      String persistenceId, SnapshotSelectionCriteria criteria, BooleanSupplier isAbandoned) {
    ReadSnapshot.Builder which =
        ReadSnapshot.newBuilder().setPersistenceId(persistenceId).setCriteria(encoded(criteria));
    return plugins.read(
        persistenceId,
        Query.newBuilder().setSnapshot(which),
        isAbandoned,
        page -> page.getItemsList().stream().findFirst().map(item -> decode(persistenceId, item)));
  }

  private SelectedSnapshot decode(String persistenceId, Item item) {
    Snapshot snapshot;
    try {
      snapshot = Snapshot.parseFrom(item.getBytes());
    } catch (InvalidProtocolBufferException e) {
      throw new JournalException.Damaged("a snapshot is not readable", e);
    }
    return decode(payloads, persistenceId, snapshot);
  }

  /** Reads a snapshot back; throws whatever its serializer throws. */
  public static SelectedSnapshot decode(
      PayloadCodec payloads, String persistenceId, Snapshot snapshot) {
    SnapshotMetadata metadata =
        new SnapshotMetadata(persistenceId, snapshot.getSequenceNr(), snapshot.getTimestamp());
    try {
      return SelectedSnapshot.create(
          snapshot.hasMetadata()
              ? metadata.withMetadata(payloads.deserialize(snapshot.getMetadata()))
              : metadata,
          payloads.deserialize(snapshot.getState()));
    } catch (Throwable thrown) {
      FailedRecovery.markUnreadable(thrown, FailedRecovery.Step.SNAPSHOT, snapshot.getSequenceNr());
      throw thrown;
    }
  }

  public CompletionStage<Done> save(SnapshotMetadata metadata, Object state, Claimant actor) {
    String id = metadata.persistenceId();
    return pending.after(
        id,
        () -> {
          SaveSnapshot.Builder save = saving(metadata, state);
          return plugins.write(
              id, Command.newBuilder().setSaveSnapshot(save.setActor(actor.inSnapshot(id))));
        });
  }

  private SaveSnapshot.Builder saving(SnapshotMetadata metadata, Object state) {
    Snapshot.Builder snapshot =
        Snapshot.newBuilder()
            .setSequenceNr(metadata.sequenceNr())
            .setTimestamp(metadata.timestamp())
            .setState(payloads.serialize(state));
    OptionConverters.toJava(metadata.metadata())
        .ifPresent(extra -> snapshot.setMetadata(payloads.serialize(extra)));
    return SaveSnapshot.newBuilder()
        .setPersistenceId(metadata.persistenceId())
        .setSnapshot(snapshot)
        .setRun(plugins.run().id());
  }

  /** Deletes one snapshot; with a timestamp of 0, whichever has that sequence number. */
  public CompletionStage<Done> delete(SnapshotMetadata metadata, Claimant actor) {
    long number = metadata.sequenceNr();
    long timestamp = metadata.timestamp();
    return delete(
        metadata.persistenceId(),
        new SnapshotSelectionCriteria(
            number, timestamp == 0 ? Long.MAX_VALUE : timestamp, number, timestamp),
        actor);
  }

  public CompletionStage<Done> delete(
      String id, SnapshotSelectionCriteria criteria, Claimant actor) {
    DeleteSnapshots.Builder delete =
        DeleteSnapshots.newBuilder()
            .setPersistenceId(id)
            .setCriteria(encoded(criteria))
            .setRun(plugins.run().id())
            .setActor(actor.inChange(id))
            .setKeepsMend(true);
    CompletionStage<Done> deleted =
        pending.nowOrAfter(
            id, () -> plugins.write(id, Command.newBuilder().setDeleteSnapshots(delete)));
    return plugins.claims().noteDeletion(id, deleted);
  }

  private static Criteria.Builder encoded(SnapshotSelectionCriteria criteria) {
    return Criteria.newBuilder()
        .setMinSequenceNr(criteria.minSequenceNr())
        .setMaxSequenceNr(criteria.maxSequenceNr())
        .setMinTimestamp(criteria.minTimestamp())
        .setMaxTimestamp(criteria.maxTimestamp());
  }
}

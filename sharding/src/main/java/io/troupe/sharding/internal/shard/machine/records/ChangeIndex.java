package io.troupe.sharding.internal.shard.machine.records;

import io.troupe.sharding.internal.proto.backup.RememberedEntity;
import io.troupe.sharding.internal.proto.cut.ChangeRecord;
import io.troupe.sharding.internal.proto.cut.RoundBases;
import io.troupe.sharding.internal.proto.store.CutStep;
import io.troupe.sharding.internal.shard.machine.storage.IdHashes;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.util.Optional;
import java.util.function.UnaryOperator;
import troupe.shaded.protobuf.ByteString;

/**
 * The ids of a shard by their last change, from which an increment of a backup is read. Each cut
 * that may be the base of an increment begins a generation. An id has one entry, which moves to the
 * current generation when the id changes. Nothing is stored before the first such cut.
 *
 * <p>Keys hold only the hash of an id, so an erasure can be listed without it. Not thread-safe.
 */
public final class ChangeIndex {
  /**
   * An increment can begin at so many of the last backups. After an older one, a backup is full.
   */
  public static final int MAX_BASES = 10_000;

  /** A node that wrongly thinks the migration's work its own may take a round in between. */
  private static final int LAST_ROUNDS = 4;

  private final ShardKeys keys;
  private final Overlay overlay;
  private long generation;
  private RoundBases rounds = RoundBases.getDefaultInstance();

  public ChangeIndex(ShardKeys keys, Overlay overlay) {
    this.keys = keys;
    this.overlay = overlay;
  }

  /** Takes the generation that is stored. */
  public void read() {
    generation = overlay.get(keys.generation()).map(value -> value.getLong(0)).orElse(0L);
    rounds =
        overlay.get(keys.roundBases(), RoundBases.parser()).orElse(RoundBases.getDefaultInstance());
  }

  /** Returns the current generation; 0 before the first. */
  public long generation() {
    return generation;
  }

  /** Returns how many of the generations the rounds of a migration have begun. */
  public long rounds() {
    return rounds.getCount();
  }

  /**
   * Begins the next generation. A migration begins one each second, so its bases are kept apart,
   * and displace none of a backup.
   *
   * @param passedOffset all later offsets are larger
   */
  public void begin(CutStep hold, long passedOffset) {
    generation++;
    overlay.putLongs(keys.generation(), generation);
    if (hold.getIsRound()) {
      addRound(hold, passedOffset);
      return;
    }
    overlay.putLongs(keys.base(generation), hold.getCut(), passedOffset);
    if (generation - rounds() > MAX_BASES) {
      overlay.firstKey(keys.allBases(), keys.allBases()).ifPresent(overlay::delete);
    }
  }

  private void addRound(CutStep hold, long passedOffset) {
    RoundBases.Builder next = RoundBases.newBuilder().setCount(rounds() + 1);
    for (RoundBases.Base base : rounds.getKnownList()) {
      if (base.getCut() == hold.getNeededRound()
          || generation - base.getGeneration() < LAST_ROUNDS) {
        next.addKnown(base);
      }
    }
    next.addKnownBuilder()
        .setCut(hold.getCut())
        .setGeneration(generation)
        .setPassedOffset(passedOffset);
    rounds = next.build();
    overlay.put(keys.roundBases(), rounds);
  }

  /** Events of an id are added or deleted, for the first time in this generation. */
  void historyChanged(String persistenceId, long highestBefore) {
    change(persistenceId, entry -> entry.setHistoryIn(generation).setHighestBefore(highestBefore));
  }

  /** A snapshot of an id is saved or deleted. */
  void snapshotsChanged(String persistenceId) {
    change(persistenceId, entry -> entry.setSnapshotsIn(generation));
  }

  /** The durable state of an id is replaced or deleted. */
  void stateChanged(String persistenceId) {
    change(persistenceId, entry -> entry.setStateIn(generation));
  }

  /** An id gets a receipt, or a send or timer of it is stored or deleted. */
  public void rowsChanged(String persistenceId) {
    change(persistenceId, entry -> entry.setRowsIn(generation));
  }

  /** An entity is remembered or forgotten. */
  void rememberedChanged(String type, String entityId) {
    if (generation > 0) {
      RememberedEntity.Builder entity =
          RememberedEntity.newBuilder().setType(type).setEntityId(entityId);
      change(IdHashes.of(type, entityId), entry -> entry.setEntity(entity));
    }
  }

  /** Returns whether an entry has the text of a persistence id. */
  public boolean lists(String persistenceId) {
    return entry(IdHashes.of(persistenceId)).filter(ChangeRecord::hasPersistenceId).isPresent();
  }

  /** As {@link #lists}, for an entity that is remembered, or was. */
  public boolean listsRemembered(String type, String entityId) {
    return entry(IdHashes.of(type, entityId)).filter(ChangeRecord::hasEntity).isPresent();
  }

  private Optional<ChangeRecord> entry(ByteString idHash) {
    byte[] hash = idHash.toByteArray();
    return overlay
        .get(keys.lastChange(hash), ChangeRecord.parser())
        .flatMap(
            last -> overlay.get(keys.change(last.getGeneration(), hash), ChangeRecord.parser()));
  }

  /** All of a persistence id is erased. */
  public void erased(String persistenceId) {
    erased(IdHashes.of(persistenceId));
  }

  /** As {@link #erased(String)}, for a remembered entity. Call it after it is forgotten. */
  public void erasedRemembered(String type, String entityId) {
    erased(IdHashes.of(type, entityId));
  }

  private void erased(ByteString hash) {
    if (generation > 0) {
      change(hash, entry -> entry.clear().setErasedIn(generation));
    }
  }

  private void change(String persistenceId, UnaryOperator<ChangeRecord.Builder> how) {
    if (generation > 0) {
      change(IdHashes.of(persistenceId), entry -> how.apply(entry.setPersistenceId(persistenceId)));
    }
  }

  private void change(ByteString idHash, UnaryOperator<ChangeRecord.Builder> how) {
    byte[] hash = idHash.toByteArray();
    ChangeRecord before =
        overlay
            .get(keys.lastChange(hash), ChangeRecord.parser())
            .orElse(ChangeRecord.getDefaultInstance());
    if (before.getGeneration() > 0 && before.getGeneration() < generation) {
      overlay.delete(keys.change(before.getGeneration(), hash));
    }
    ChangeRecord.Builder after = how.apply(before.toBuilder()).setGeneration(generation);
    overlay.put(keys.change(generation, hash), after.build());
    overlay.put(keys.lastChange(hash), after.clearSubject().build());
  }
}

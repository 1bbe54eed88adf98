package io.troupe.sharding.internal.shard.machine.backup;

import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.Erased;
import io.troupe.sharding.internal.proto.backup.LeftOutEntity;
import io.troupe.sharding.internal.proto.cut.ChangeRecord;
import io.troupe.sharding.internal.proto.cut.CutCursor;
import io.troupe.sharding.internal.proto.cut.CutCursor.Section;
import io.troupe.sharding.internal.proto.cut.ReadCut;
import io.troupe.sharding.internal.proto.views.LeftOutOf;
import io.troupe.sharding.internal.shard.machine.storage.KeysOfView;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.util.Optional;
import java.util.stream.Stream;
import troupe.shaded.protobuf.ByteString;

/**
 * Fills one page with what operators have decided, after all other records of a shard. Each backup
 * has all entities that are left out of views, and a full backup lists all erasures.
 */
record DecisionPage(ShardKeys keys, FrozenShard state, RecordPage page, ReadCut request) {

  static boolean includes(Section section) {
    return section == Section.LEFT_OUT || section == Section.ERASED;
  }

  /** Returns the beginning of the next of these sections that has any entry. */
  Optional<CutCursor> next() {
    return Stream.of(Section.LEFT_OUT, Section.ERASED)
        .filter(section ->
            !includes(request.getFrom().getSection())
                || section.getNumber() > request.getFrom().getSectionValue())
        .filter(section -> section == Section.LEFT_OUT || !request.hasBase())
        .filter(section -> state.hasAny(prefixOf(section)))
        .findFirst()
        .map(section -> CutCursor.newBuilder().setSection(section).build());
  }

  private byte[] prefixOf(Section section) {
    return section == Section.LEFT_OUT ? KeysOfView.leftOut(keys, "") : keys.erasedIds();
  }

  void addAll() {
    Section section = request.getFrom().getSection();
    page.addEach(
        request.getFrom(),
        prefixOf(section),
        section == Section.LEFT_OUT ? this::addLeftOut : this::addErased);
  }

  private void addLeftOut(FrozenShard.Entry entry) {
    LeftOutEntity.Builder entity =
        LeftOutEntity.newBuilder()
            .setPersistenceId(ShardKeys.idInState(entry.key()))
            .addAllViews(Overlay.parse(entry.value(), LeftOutOf.parser()).getViewsList());
    page.add(BackupRecord.newBuilder().setLeftOut(entity));
  }

  /** No backup has what was erased before the first generation. */
  private void addErased(FrozenShard.Entry entry) {
    byte[] hash = ShardKeys.hashInErasedId(entry.key());
    long generation =
        state
            .get(keys.lastChange(hash))
            .map(change -> Overlay.parse(change, ChangeRecord.parser()).getErasedIn())
            .orElse(0L);
    if (generation > 0) {
      Erased.Builder erased =
          Erased.newBuilder()
              .setHash(ByteString.copyFrom(hash))
              .setShard(request.getShard())
              .setGeneration(generation);
      page.add(BackupRecord.newBuilder().setErased(erased));
    }
  }
}

package io.troupe.sharding.internal.migration.export;

import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.shard.machine.blocks.EntityTypes;
import java.io.IOException;
import java.util.Optional;

/**
 * The part of the store that is exported: all of it, an entity type, one entity of a type, or the
 * persistence ids that begin with a prefix.
 */
public record Scope(Optional<String> type, Optional<String> entityId, String prefix) {
  public static final Scope ALL = ofPrefix("");

  public static Scope ofType(String type) {
    return new Scope(Optional.of(type), Optional.empty(), "");
  }

  public static Scope ofEntity(String type, String entityId) {
    return new Scope(Optional.of(type), Optional.of(entityId), "");
  }

  public static Scope ofPrefix(String prefix) {
    return new Scope(Optional.empty(), Optional.empty(), prefix);
  }

  /** Returns the persistence id, if this is one entity. */
  Optional<String> persistenceId() {
    return entityId.map(id -> type.filter(it -> !it.isEmpty()).map(it -> it + "|" + id).orElse(id));
  }

  /** Call it if nothing was found: only the whole store may be empty. */
  void refuseIfNamed() throws IOException {
    if (type.isPresent()) {
      throw new IOException(
          "nothing is stored for "
              + JsonLine.shown(persistenceId().orElse(type.get()))
              + ": check the spelling. Persistence ids other than TYPE|ID are chosen by --prefix"
              + " or --persistence-id");
    } else if (!prefix.isEmpty()) {
      throw new IOException(
          "no persistence id begins with " + JsonLine.shown(prefix) + ": check the spelling");
    }
  }

  boolean contains(BackupRecord record) {
    if (record.hasRemembered()) {
      return idOf(record).startsWith(prefix)
          && type.map(record.getRemembered().getType()::equals).orElse(true)
          && entityId.map(record.getRemembered().getEntityId()::equals).orElse(true);
    }
    return contains(idOf(record));
  }

  boolean contains(String id) {
    return persistenceId()
        .map(id::equals)
        .orElseGet(() -> type.map(EntityTypes.of(id)::equals).orElse(id.startsWith(prefix)));
  }

  /** Returns the persistence id of a record, or the usual one of a remembered entity. */
  public static String idOf(BackupRecord record) {
    return switch (record.getBodyCase()) {
      case HISTORY -> record.getHistory().getPersistenceId();
      case SNAPSHOT -> record.getSnapshot().getPersistenceId();
      case STATE -> record.getState().getPersistenceId();
      case REMEMBERED ->
          record.getRemembered().getType() + "|" + record.getRemembered().getEntityId();
      case RECEIPT -> record.getReceipt().getPersistenceId();
      case DELIVERY -> record.getDelivery().getId().getPersistenceId();
      case LEFT_OUT -> record.getLeftOut().getPersistenceId();
      default -> throw new IllegalArgumentException("only increments have " + record.getBodyCase());
    };
  }
}

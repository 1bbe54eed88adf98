package io.troupe.sharding.internal.shard.machine.purge;

import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Done;
import io.troupe.sharding.internal.proto.store.Erase;
import io.troupe.sharding.internal.proto.store.EraseEntity;
import io.troupe.sharding.internal.proto.store.Remember;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.store.StreamRecord;
import io.troupe.sharding.internal.shard.machine.blocks.EntityTypes;
import io.troupe.sharding.internal.shard.machine.records.ChangeIndex;
import io.troupe.sharding.internal.shard.machine.records.CommandTraits;
import io.troupe.sharding.internal.shard.machine.records.Events;
import io.troupe.sharding.internal.shard.machine.records.Replies;
import io.troupe.sharding.internal.shard.machine.records.Snapshots;
import io.troupe.sharding.internal.shard.machine.records.States;
import io.troupe.sharding.internal.shard.machine.records.Uploads;
import io.troupe.sharding.internal.shard.machine.rows.ShardRows;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.util.List;
import java.util.Optional;

/**
 * Removes all that a shard has of a persistence id or an entity. A hash of the id stays, by which
 * the shard refuses a snapshot that the erased actor still sends.
 */
public record ErasedIds(
    ShardKeys keys,
    Overlay overlay,
    Events events,
    Snapshots snapshots,
    States states,
    ShardRows rows,
    Uploads uploads,
    ErasedEventsPurge erasedEvents,
    ChangeIndex changes) {

  /**
   * Takes one step of an erasure. The events and the state go with the last send or timer, or a
   * timer that is left would fire in the id's next incarnation.
   */
  public Reply erase(Erase command) {
    String id = command.getPersistenceId();
    boolean hadDeliveries = command.getDeliveriesFirst() && rows.eraseSomeDeliveries(id);
    return hadDeliveries && rows.hasDeliveries(id) ? wasErased(id) : erase(command, hadDeliveries);
  }

  /** Unfinished uploads are dropped, as they may have anything; their senders begin again. */
  private Reply erase(Erase command, boolean hadDeliveries) {
    String id = command.getPersistenceId();
    StreamRecord stream = events.stream(id);
    boolean hadSnapshots = snapshots.erase(id);
    boolean hadState = !command.getIsOfCopy() && states.erase(id);
    boolean hadRows = rows.eraseSome(id) || hadDeliveries;
    boolean wasListed = changes.lists(id); // also after its last snapshot is deleted
    changes.erased(id);
    boolean hadRecord = !stream.equals(StreamRecord.getDefaultInstance());
    if (!hadSnapshots
        && !hadState
        && !hadRows
        && !hadRecord
        && !wasListed
        && !isOfRememberedEntity(id)) {
      return wasErased(id);
    }
    events.erase(id);
    if (stream.getWasMended()) {
      overlay.delete(keys.mend(id));
    }
    if (stream.getNumber() != 0) {
      overlay.delete(keys.name(stream.getNumber()));
      erasedEvents.add(stream.getNumber());
    }
    if (!command.getIsOfCopy()) {
      events.noteErased(id, stream.getNumber());
      uploads.dropAll();
    }
    return wasErased(id);
  }

  /**
   * An entity that has started by the claim of its type may have left nothing else. Without that
   * claim, its data may be under another persistence id, and must not be reported as erased.
   */
  private boolean isOfRememberedEntity(String id) {
    String type = EntityTypes.of(id);
    if (type.isEmpty() || !events.isTypeClaimed(id)) {
      return false;
    }
    String entityId = id.substring(type.length() + 1);
    return overlay.get(keys.remembered(type, entityId)).isPresent()
        || changes.listsRemembered(type, entityId);
  }

  /**
   * Answers a step that was taken before. A step that may have left the events asks for a further
   * one, because the rows that it has left may have been delivered meanwhile.
   */
  public Reply repeated(Erase command) {
    Reply.Builder reply = wasErased(command.getPersistenceId()).toBuilder();
    if (command.getDeliveriesFirst()) {
      reply.getDoneBuilder().setHasMoreRows(true);
    }
    return reply.build();
  }

  /**
   * Answers with 1 if anything of an id was ever erased, and else with 0. The answer also says
   * whether rows are left for a further command.
   */
  private Reply wasErased(String id) {
    Done.Builder done =
        Done.newBuilder()
            .setNewest(events.erasedNumber(id).isPresent() ? 1 : 0)
            .setHasMoreRows(rows.hasAny(id));
    return Reply.newBuilder().setDone(done).build();
  }

  /**
   * Returns whether a command that has just been applied has an erased id, under which nothing is
   * stored again. The shard keeps nothing of such a command, but its log does.
   */
  public boolean isAnyNamedBy(Command command) {
    return CommandTraits.namesErased(command, this::isGone);
  }

  /** Asks first what is in memory after a write, as each write comes here. */
  private boolean isGone(String id) {
    return events.hasErasedIds()
        && events.stream(id).equals(StreamRecord.getDefaultInstance())
        && overlay.get(keys.state(id)).isEmpty()
        && events.erasedNumber(id).isPresent();
  }

  /**
   * Returns what a command with {@code unless_erased} may still do; empty if it must be refused
   * (I112).
   */
  public Optional<Command> withoutErased(Command command) {
    if (command.hasRemember() && !command.getRemember().getForget()) {
      Remember all = command.getRemember();
      List<String> kept =
          all.getEntityIdsList().stream()
              .filter(id -> !isEmptyAfterErasure(all.getType() + "|" + id))
              .toList();
      return Optional.of(
          command.toBuilder()
              .setRemember(all.toBuilder().clearEntityIds().addAllEntityIds(kept))
              .build());
    }
    return Optional.of(command)
        .filter(it -> !CommandTraits.namesErased(it, this::isEmptyAfterErasure));
  }

  /** An actor that has only recovered since the erasure is no reason to bring the old data back. */
  private boolean isEmptyAfterErasure(String id) {
    return events.erasedNumber(id).isPresent()
        && Events.highest(events.stream(id)) == 0
        && overlay.get(keys.state(id)).isEmpty();
  }

  public Reply forget(EraseEntity entity) {
    overlay.delete(keys.remembered(entity.getType(), entity.getEntityId()));
    changes.erasedRemembered(entity.getType(), entity.getEntityId());
    return Replies.DONE;
  }
}

package io.troupe.sharding.internal.shard.machine;

import io.troupe.sharding.internal.base.OwnStates;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Refused;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.store.Seal;
import io.troupe.sharding.internal.shard.machine.records.Replies;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;

/**
 * Keeps the application's data of a shard as it is, so that a rollback leaves no acknowledged write
 * behind, whatever a node has heard of the rollback (I91). Not thread-safe.
 */
final class Sealing {
  static final Reply REFUSAL =
      Replies.refused(
          Refused.Reason.NOT_NEXT,
          "the store takes no writes, as its migration is rolled back: see `troupe migrate"
              + " status`");

  static final Reply OF_FORMER_WORKER =
      Replies.refused(Refused.Reason.NOT_NEXT, "another worker has taken the migration over");

  private final ShardKeys keys;
  private final Overlay overlay;
  private Seal newest = Seal.getDefaultInstance();

  Sealing(ShardKeys keys, Overlay overlay) {
    this.keys = keys;
    this.overlay = overlay;
  }

  /** Takes the seal that is stored. */
  void read() {
    newest = overlay.get(keys.seal(), Seal.parser()).orElse(Seal.getDefaultInstance());
  }

  Reply apply(Seal seal) {
    if (seal.getNumber() > newest.getNumber()) {
      newest = seal;
      overlay.put(keys.seal(), seal);
    }
    return Replies.DONE;
  }

  /** Returns whether a later worker of a migration has sent a seal (I93). */
  boolean isOfFormerWorker(Command command) {
    return command.getWorker() != 0 && command.getWorker() < newest.getNumber();
  }

  /** A request, or a command in pieces, is judged when its content is carried out. */
  boolean refuses(Command command) {
    return newest.getIsSealed()
        && switch (command.getBodyCase()) {
          case APPEND, SAVE_SNAPSHOT, DELETE_EVENTS, DELETE_SNAPSHOTS, MEND -> true;
          case COPY_EVENTS, WRITE_ROWS, IMPORT_ROWS -> true;
          case CHANGE_STATE -> !OwnStates.include(command.getChangeState().getPersistenceId());
          default -> false;
        };
  }
}

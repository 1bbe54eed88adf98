package io.troupe.sharding.internal.shard.machine;

import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.MendEntity;
import io.troupe.sharding.internal.proto.store.MendStatus;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadMendStatus;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;

/** Mends that fit what a shard has at present. */
final class MendCommands {
  private MendCommands() {}

  static MendStatus status(OneShard shard, String id) {
    Page page =
        shard.read(
            Query.newBuilder().setMendStatus(ReadMendStatus.newBuilder().setPersistenceId(id)));
    return Overlay.parse(page.getItems(0).getBytes().asReadOnlyByteBuffer(), MendStatus.parser());
  }

  static Command mend(OneShard shard, String id, long mend, MendEntity.Builder change) {
    return Command.newBuilder()
        .setMend(
            change
                .setPersistenceId(id)
                .setVersion(status(shard, id).getVersion())
                .setMend(mend)
                .setRequest("asked")
                .setTimestamp(50))
        .build();
  }

  static MendEntity.Builder snapshot(String state) {
    return MendEntity.newBuilder().setSnapshot(Commands.object(state));
  }

  static Command liftFence(String id, long claim, long run) {
    Command.Builder command = Commands.claim(id, claim, run).toBuilder();
    command.getClaimBuilder().setLiftsFence(true);
    return command.build();
  }

  static Command snapshotOfRun(String id, long run, long sequenceNr, String state) {
    Command.Builder command = Commands.saveSnapshot(id, sequenceNr, 60, state).toBuilder();
    command.getSaveSnapshotBuilder().setRun(run);
    return command.build();
  }
}

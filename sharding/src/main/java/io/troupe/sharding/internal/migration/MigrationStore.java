package io.troupe.sharding.internal.migration;

import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.base.OwnStates;
import io.troupe.sharding.internal.migration.copy.store.StoreRecords;
import io.troupe.sharding.internal.node.MigrationGate;
import io.troupe.sharding.internal.node.MigrationGate.Stored;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.proto.migration.MigrationRecord;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.shard.client.Shards;
import java.util.function.Consumer;

/** Reads and changes the record of the migration. Thread-safe; all methods block. */
record MigrationStore(MigrationGate gate, Shards shards, NodeRun run) {
  private static final int MAX_ATTEMPTS = 100;

  MigrationRecord read() {
    return Blocking.await(gate.read(shards)).record();
  }

  /**
   * Stores the next revision.
   *
   * @param change gets the newest record, perhaps several times. It throws to change nothing
   */
  Stored update(Consumer<MigrationRecord.Builder> change) {
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      Stored before = Blocking.await(gate.read(shards));
      MigrationRecord.Builder record = before.record().toBuilder().setStore(gate.store());
      change.accept(record);
      Stored next = new Stored(before.revision() + 1, record.build());
      if (tryWrite(next)) {
        return gate.note(next);
      }
    }
    throw new IllegalStateException("the store does not take the state of the migration");
  }

  private boolean tryWrite(Stored next) {
    ChangeState.Builder change =
        ChangeState.newBuilder()
            .setPersistenceId(OwnStates.MIGRATION)
            .setRevision(next.revision())
            .setChange(run.newRequest())
            .setTimestamp(run.currentMillis())
            .setState(
                Serialized.newBuilder()
                    .setSerializerId(OwnStates.BYTES_SERIALIZER)
                    .setPayload(next.record().toByteString()));
    return !new StoreRecords(shards)
        .tryWrite(OwnStates.MIGRATION, Command.newBuilder().setChangeState(change))
        .hasRefused();
  }
}

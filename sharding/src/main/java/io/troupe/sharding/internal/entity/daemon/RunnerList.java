package io.troupe.sharding.internal.entity.daemon;

import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadRemembered;
import io.troupe.sharding.internal.proto.store.Remember;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.backup.WorkerTypes;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * The nodes on which one worker may run, as its shard stores them. They are the remembered entities
 * of a type that no region has.
 *
 * @param worker its entity type and id
 */
record RunnerList(Shard shard, String worker) {
  /** The list has a few entries, and a page has room for thousands. */
  CompletionStage<List<Runner>> read() {
    ReadRemembered all = ReadRemembered.newBuilder().setType(WorkerTypes.of(worker)).build();
    return shard
        .read(Query.newBuilder().setRemembered(all).build())
        .thenApply(page ->
            page.getItemsList().stream()
                .map(item -> Runner.parse(item.getPersistenceId()))
                .toList());
  }

  CompletionStage<?> add(Runner runner) {
    return change(runner, false);
  }

  CompletionStage<?> remove(Runner runner) {
    return change(runner, true);
  }

  /** Names no term, as a node removes itself when another one leads already. */
  private CompletionStage<?> change(Runner runner, boolean isRemoved) {
    Remember.Builder change =
        Remember.newBuilder()
            .setType(WorkerTypes.of(worker))
            .addEntityIds(runner.text())
            .setForget(isRemoved);
    return shard.write(Command.newBuilder().setRemember(change).build());
  }
}

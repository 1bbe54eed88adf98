package io.troupe.sharding.internal.migration.copy.store;

import io.troupe.actors.spi.Feature;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.proto.rows.Deliveries;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.ImportRows;
import io.troupe.sharding.internal.proto.rows.ReadDeliveries;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.shard.client.Shard;
import java.util.List;
import java.util.function.Consumer;

/** The keys, sends and timers of the running store, as an import sees them. All methods block. */
public record StoreRows(NodeRun run, StoreRecords records) {
  /** Returns whether all nodes understand a feature. */
  public boolean supports(Feature feature) {
    return records.shards().all().getFirst().supports(feature);
  }

  /** Visits the sends and timers of an id, a page at a time. */
  public void read(String id, Consumer<List<Delivery>> visitor) {
    Shard shard = records.shards().of(id);
    ReadDeliveries.Builder query = ReadDeliveries.newBuilder().setPersistenceId(id);
    boolean hasMore = true;
    while (hasMore) {
      Deliveries page =
          Blocking.await(shard.readRows(Query.newBuilder().setDeliveries(query))).getDeliveries();
      visitor.accept(page.getDeliveriesList());
      hasMore = !page.getIsEnd();
      if (hasMore) {
        query.setAfter(page.getDeliveries(page.getDeliveriesCount() - 1).getId());
      }
    }
  }

  /** Returns how many receipts were stored. */
  public long write(String id, ImportRows.Builder step) {
    step.setPersistenceId(id).setTime(run.currentMillis());
    return records.write(id, Command.newBuilder().setImportRows(step)).getDone().getNewest();
  }
}

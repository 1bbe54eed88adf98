package io.troupe.sharding.internal.shard.machine.records;

import io.troupe.sharding.internal.proto.rows.Rows;
import io.troupe.sharding.internal.proto.store.Reply;
import java.util.Optional;

/** Stores the rows that come with a write, once the write itself has passed its checks. */
public interface RowWriter {
  /** Returns why the write must be refused with its rows, if it must. Changes nothing. */
  Optional<Reply> refusal(String persistenceId, Rows rows);

  /** Stores rows for which there is no {@link #refusal}. */
  void store(String persistenceId, Rows rows);

  /** Events or a state were stored. Call it also if the write had no rows, with empty ones. */
  void written(String persistenceId, Rows rows);
}

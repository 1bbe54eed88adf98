/**
 * Makes writes durable: the journal's directory, its commit log, and group commit.
 *
 * <p>{@link io.troupe.persistence.commit.StoreDirectory} opens a journal's files and proves that
 * they are whole. {@link io.troupe.persistence.commit.GroupCommit} collects writes into batches.
 * Its thread appends each batch to the {@code CommitLog}, which syncs it and notes in the {@code
 * HighWater} how far it is; then it acknowledges all writes of the batch at once. They are read
 * from the log until the {@code Mover} gives LevelDB what is left of an old file.
 *
 * <p>Nothing here knows what the written keys and values mean. Layouts: {@code
 * docs/internals/formats.md}.
 */
@InternalApi
@NullMarked
package io.troupe.persistence.commit;

import org.apache.pekko.annotation.InternalApi;
import org.jspecify.annotations.NullMarked;

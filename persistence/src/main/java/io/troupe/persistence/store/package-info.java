/**
 * Events and durable states by persistence id, in the keys and values of one database.
 *
 * <p>{@link io.troupe.persistence.store.EventStore} checks that a write continues the events of its
 * persistence id, encodes it and queues it for the next commit. Every event names the one before
 * it, so that {@code Replay} notices a missing one. {@link
 * io.troupe.persistence.store.JournalReader} and {@link io.troupe.persistence.store.NewJournal}
 * read and write a whole journal.
 *
 * <p>Layouts: {@code docs/internals/formats.md}.
 */
@InternalApi
@NullMarked
package io.troupe.persistence.store;

import org.apache.pekko.annotation.InternalApi;
import org.jspecify.annotations.NullMarked;

/**
 * The {@link io.troupe.persistence.database.StateDatabase} on RocksDB. Only this package needs
 * {@code org.rocksdb:rocksdbjni}, which comes with {@code troupe-sharding}. Start with {@link
 * io.troupe.persistence.state.StateDirectory}.
 */
@InternalApi
@NullMarked
package io.troupe.persistence.state;

import org.apache.pekko.annotation.InternalApi;
import org.jspecify.annotations.NullMarked;

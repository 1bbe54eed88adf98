/** RocksDB behind {@code StateEngine}. Not API. */
@NullMarked
package io.troupe.rocksdb.internal;

import org.jspecify.annotations.NullMarked;

/** Whole-store work on data: backups, restores, exports, copies and erasure. */
@NullMarked
package io.troupe.sharding.internal.data;

import org.jspecify.annotations.NullMarked;

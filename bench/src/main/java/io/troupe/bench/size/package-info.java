/** The benchmark of size: what takes longer as a store grows, beside PostgreSQL. Needs Linux. */
@NullMarked
package io.troupe.bench.size;

import org.jspecify.annotations.NullMarked;

/** The checks of {@code troupe doctor}: what a cluster needs in production, beyond its health. */
@NullMarked
package io.troupe.sharding.internal.admin.doctor;

import org.jspecify.annotations.NullMarked;

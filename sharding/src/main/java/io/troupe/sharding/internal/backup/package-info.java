/** Takes backups of the running store: on request, and by a schedule. */
@NullMarked
package io.troupe.sharding.internal.backup;

import org.jspecify.annotations.NullMarked;

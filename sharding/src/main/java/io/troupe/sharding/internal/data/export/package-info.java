/** Export and import as JSON Lines, and the copy into other plugins of Pekko Persistence. */
@NullMarked
package io.troupe.sharding.internal.data.export;

import org.jspecify.annotations.NullMarked;

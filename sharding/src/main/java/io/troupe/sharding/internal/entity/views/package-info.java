/** Makes the rows of views, builds views in the background, and reads them from all shards. */
@NullMarked
package io.troupe.sharding.internal.entity.views;

import org.jspecify.annotations.NullMarked;

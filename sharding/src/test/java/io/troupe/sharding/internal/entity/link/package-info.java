@NullMarked
package io.troupe.sharding.internal.entity.link;

import org.jspecify.annotations.NullMarked;

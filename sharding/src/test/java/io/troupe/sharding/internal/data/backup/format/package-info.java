@NullMarked
package io.troupe.sharding.internal.data.backup.format;

import org.jspecify.annotations.NullMarked;

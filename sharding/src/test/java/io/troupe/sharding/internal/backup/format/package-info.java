@NullMarked
package io.troupe.sharding.internal.backup.format;

import org.jspecify.annotations.NullMarked;

@NullMarked
package io.troupe.sharding.rehearsal;

import org.jspecify.annotations.NullMarked;

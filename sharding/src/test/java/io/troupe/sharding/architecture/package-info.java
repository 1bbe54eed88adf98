/** Rules for the packages of this module, and for the use of Pekko's internals. */
@NullMarked
package io.troupe.sharding.architecture;

import org.jspecify.annotations.NullMarked;

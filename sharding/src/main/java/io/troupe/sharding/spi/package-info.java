/** Interfaces for Troupe's other modules and for simulations. Applications need none of them. */
@InternalApi
@NullMarked
package io.troupe.sharding.spi;

import org.apache.pekko.annotation.InternalApi;
import org.jspecify.annotations.NullMarked;

/** Tests of the package of the same name. */
@NullMarked
package io.troupe.actors.internal.wire.gateway;

import org.jspecify.annotations.NullMarked;

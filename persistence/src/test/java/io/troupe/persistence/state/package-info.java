/** Tests of the state database. */
@NullMarked
package io.troupe.persistence.state;

import org.jspecify.annotations.NullMarked;

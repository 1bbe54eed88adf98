/** Reading and checking of configuration keys, for all modules. Not for use outside Troupe. */
@NullMarked
package io.troupe.persistence.internal.settings;

import org.jspecify.annotations.NullMarked;

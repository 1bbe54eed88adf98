/** Support for the tests of all modules. It depends on no other module of Troupe. */
@NullMarked
package io.troupe.testing;

import org.jspecify.annotations.NullMarked;

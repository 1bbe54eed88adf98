/** Checks the boundary between the API and what is internal, in all published modules. */
@NullMarked
package io.troupe.compatibility.api;

import org.jspecify.annotations.NullMarked;

/** Writes users' objects as JSON, with the libraries that the application has. */
@NullMarked
package io.troupe.sharding.internal.base.json;

import org.jspecify.annotations.NullMarked;

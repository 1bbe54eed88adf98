/** Writes users' objects as JSON, with the libraries that the application has. */
@NullMarked
package io.troupe.sharding.internal.common.json;

import org.jspecify.annotations.NullMarked;

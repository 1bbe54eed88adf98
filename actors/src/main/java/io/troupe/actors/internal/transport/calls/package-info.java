/**
 * Calls between nodes with large requests and answers (internal): cutting them into chunks, and
 * joining those.
 */
@NullMarked
package io.troupe.actors.internal.transport.calls;

import org.jspecify.annotations.NullMarked;

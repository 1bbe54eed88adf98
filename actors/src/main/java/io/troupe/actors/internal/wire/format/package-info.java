/** The parts that the formats of messages and of events share: fields, versions and errors. */
@NullMarked
package io.troupe.actors.internal.wire.format;

import org.jspecify.annotations.NullMarked;

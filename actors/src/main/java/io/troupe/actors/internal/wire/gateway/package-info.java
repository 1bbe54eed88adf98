/** Encodes and decodes the messages that gateways send each other. */
@NullMarked
package io.troupe.actors.internal.wire.gateway;

import org.jspecify.annotations.NullMarked;

/**
 * Direct connections between nodes (internal). Envelopes of gateways and messages to entities pass
 * fewer threads on them than through Artery, which carries the handshake and is the fallback.
 */
@NullMarked
package io.troupe.actors.internal.transport.direct;

import org.jspecify.annotations.NullMarked;

/**
 * Direct connections between nodes (internal): what gateways send each other passes fewer threads
 * than through Artery, which stays for the first meeting and for when there is no such connection.
 */
@NullMarked
package io.troupe.actors.internal.transport.direct;

import org.jspecify.annotations.NullMarked;

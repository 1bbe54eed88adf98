package io.troupe.management.spi;

import java.time.Duration;

/**
 * The bounds of one HTTP server.
 *
 * @param section the configuration that has {@code max-body-bytes} and {@code body-timeout}, which
 *     errors name
 * @param maxConnections a further connection takes the place of an idle one
 * @param idleTimeout the time in which a connection must send a whole request, or take some of its
 *     response
 * @param maxBodyBytes a larger body is answered with 413
 * @param bodyTimeout a body that takes longer is answered with 408
 * @param requestTimeout a handler that takes longer is answered with 504
 */
public record HttpLimits(
    String section,
    int maxConnections,
    Duration idleTimeout,
    int maxBodyBytes,
    Duration bodyTimeout,
    Duration requestTimeout) {}

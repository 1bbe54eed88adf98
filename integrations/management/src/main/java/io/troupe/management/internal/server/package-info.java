/** An HTTP server whose connections, bodies and waits are bounded. */
@NullMarked
package io.troupe.management.internal.server;

import org.jspecify.annotations.NullMarked;

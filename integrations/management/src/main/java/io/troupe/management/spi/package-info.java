/** The server, router and answers that the demo node shares with the management port. Not API. */
@NullMarked
package io.troupe.management.spi;

import org.jspecify.annotations.NullMarked;

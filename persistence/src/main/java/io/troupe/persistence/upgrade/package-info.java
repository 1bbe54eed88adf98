/**
 * Brings journals of earlier releases to today's format when they are opened. No other package
 * knows an earlier format. Start with {@link io.troupe.persistence.upgrade.JournalFromFormat3}.
 */
@InternalApi
@NullMarked
package io.troupe.persistence.upgrade;

import org.apache.pekko.annotation.InternalApi;
import org.jspecify.annotations.NullMarked;

/**
 * Reads the journals and the state databases of earlier releases. No other package knows an earlier
 * format. Start with {@link io.troupe.persistence.upgrade.JournalFromFormat3} or {@link
 * io.troupe.persistence.upgrade.EarlierState}.
 */
@InternalApi
@NullMarked
package io.troupe.persistence.upgrade;

import org.apache.pekko.annotation.InternalApi;
import org.jspecify.annotations.NullMarked;

/** Tests with journals that Pekko's own LevelDB plugin wrote. */
@NullMarked
package io.troupe.persistence.migration;

import org.jspecify.annotations.NullMarked;

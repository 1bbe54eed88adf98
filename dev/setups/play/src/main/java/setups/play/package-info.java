/** The service under Play. */
@NullMarked
package setups.play;

import org.jspecify.annotations.NullMarked;

/** The programs that start and check the service. */
@NullMarked
package setups;

import org.jspecify.annotations.NullMarked;

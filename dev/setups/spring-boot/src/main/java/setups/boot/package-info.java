/** The service under Spring Boot. */
@NullMarked
package setups.boot;

import org.jspecify.annotations.NullMarked;

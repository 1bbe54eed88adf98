package io.troupe.rig;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Lends a ready {@link Rig} with the usual settings to a test, as a parameter of the test or of its
 * {@code BeforeEach} method. Other tests, also of other classes, use the cluster before and
 * afterwards, but not at the same time. So a test needs entity types or ids of its own.
 *
 * <p>The test must not end or add a node, or close the cluster. A test that leaves the cluster
 * harmed fails, and later tests get another cluster.
 */
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(SharedResolver.class)
public @interface Shared {

  /** The number of nodes. */
  int nodes() default 1;
}

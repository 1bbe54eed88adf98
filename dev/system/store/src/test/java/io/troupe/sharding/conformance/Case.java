package io.troupe.sharding.conformance;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of {@link Cases} that takes a {@link Run} and returns what it has observed. The
 * observations on Cluster Sharding and on Troupe are compared with {@code equals}. A case that
 * throws fails, so it may also assert what both must show.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@interface Case {
  /**
   * The keys, as docs/reference/differences.md lists them, whose lack of effect the case shows.
   * With any, the observations must differ, and each of Troupe's nodes must have logged each key
   * once.
   */
  String[] differs() default {};

  /** Leaves the case out of {@code verify}, as it is slow or starts nodes of its own. */
  boolean soak() default false;
}

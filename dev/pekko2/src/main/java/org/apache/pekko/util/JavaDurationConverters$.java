package org.apache.pekko.util;

import java.time.Duration;

/** Scala's wrappers of one value, which are that value at run time. */
public final class JavaDurationConverters$ {
  public static final JavaDurationConverters$ MODULE$ = new JavaDurationConverters$();

  public Duration JavaDurationOps(Duration duration) {
    return duration;
  }

  public scala.concurrent.duration.Duration ScalaDurationOps(
      scala.concurrent.duration.Duration duration) {
    return duration;
  }
}

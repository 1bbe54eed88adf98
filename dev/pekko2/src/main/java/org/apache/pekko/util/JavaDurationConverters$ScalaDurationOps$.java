package org.apache.pekko.util;

import java.time.Duration;

public final class JavaDurationConverters$ScalaDurationOps$ {
  public static final JavaDurationConverters$ScalaDurationOps$ MODULE$ =
      new JavaDurationConverters$ScalaDurationOps$();

  public Duration asJava$extension(scala.concurrent.duration.Duration duration) {
    return Duration.ofNanos(duration.toNanos());
  }
}

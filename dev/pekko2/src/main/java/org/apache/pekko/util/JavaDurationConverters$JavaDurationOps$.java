package org.apache.pekko.util;

import java.time.Duration;
import scala.concurrent.duration.FiniteDuration;
import scala.jdk.javaapi.DurationConverters;

public final class JavaDurationConverters$JavaDurationOps$ {
  public static final JavaDurationConverters$JavaDurationOps$ MODULE$ =
      new JavaDurationConverters$JavaDurationOps$();

  public FiniteDuration asScala$extension(Duration duration) {
    return DurationConverters.toScala(duration);
  }
}

package org.apache.pekko.util;

import java.util.Optional;
import scala.Option;

public final class OptionConverters$RichOption$ {
  public static final OptionConverters$RichOption$ MODULE$ = new OptionConverters$RichOption$();

  public <A> Optional<A> toJava$extension(Option<A> option) {
    return scala.jdk.javaapi.OptionConverters.toJava(option);
  }
}

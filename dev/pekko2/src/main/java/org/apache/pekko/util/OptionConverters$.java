package org.apache.pekko.util;

import scala.Option;

/** Scala's wrapper of an option, which is that option at run time. */
public final class OptionConverters$ {
  public static final OptionConverters$ MODULE$ = new OptionConverters$();

  public <A> Option<A> RichOption(Option<A> option) {
    return option;
  }
}

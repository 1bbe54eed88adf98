package org.apache.pekko.util.ccompat;

import scala.collection.convert.AsJavaExtensions;
import scala.collection.convert.AsScalaExtensions;

/** Scala's own conversions of collections, under the name that Pekko 1 has for them. */
public final class package$JavaConverters$ implements AsJavaExtensions, AsScalaExtensions {
  public static final package$JavaConverters$ MODULE$ = new package$JavaConverters$();
}

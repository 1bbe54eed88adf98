package io.troupe.sharding.internal.pekko;

import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/** Pekko's internal conversions between the types of its Java and Scala APIs. */
public final class JavaAndScala {
  private JavaAndScala() {}

  public static <M> EntityTypeKey<M> asJava(
      org.apache.pekko.cluster.sharding.typed.scaladsl.EntityTypeKey<M> key) {
    return key.asJava();
  }

  public static <M> org.apache.pekko.cluster.sharding.typed.scaladsl.EntityTypeKey<M> asScala(
      EntityTypeKey<M> key) {
    return key.asScala();
  }

  public static <M> org.apache.pekko.cluster.sharding.typed.scaladsl.EntityRef<M> asScala(
      EntityRef<M> entity) {
    return entity.asScala();
  }
}

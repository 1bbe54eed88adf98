package io.troupe.sharding.internal.base.pekko;

import org.apache.pekko.cluster.sharding.typed.internal.EntityTypeKeyImpl;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.sharding.typed.javadsl.ShardedDaemonProcess;

/** Pekko's internal conversions between the types of its Java and Scala APIs. */
public final class JavaAndScala {
  private JavaAndScala() {}

  /** Scala's sharding, with the way back to Java's that Pekko expects of it. */
  public abstract static class ScalaSharding
      implements org.apache.pekko.cluster.sharding.typed.scaladsl.ClusterSharding {
    private final ClusterSharding forJava;

    protected ScalaSharding(ClusterSharding forJava) {
      this.forJava = forJava;
    }

    @Override
    public ClusterSharding asJava() {
      return forJava;
    }
  }

  /** Scala's daemon processes, likewise. */
  public abstract static class ScalaDaemonProcess
      implements org.apache.pekko.cluster.sharding.typed.scaladsl.ShardedDaemonProcess {
    private final ShardedDaemonProcess forJava;

    protected ScalaDaemonProcess(ShardedDaemonProcess forJava) {
      this.forJava = forJava;
    }

    @Override
    public ShardedDaemonProcess asJava() {
      return forJava;
    }
  }

  /** Returns the name of the class of a type's messages, which neither API shows. */
  public static String messageClassOf(EntityTypeKey<?> key) {
    return ((EntityTypeKeyImpl<?>) key).messageClassName();
  }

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

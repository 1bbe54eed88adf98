package io.troupe.projection.scaladsl;

import io.troupe.projection.internal.pekko.StoredProjection;
import org.apache.pekko.Done;
import org.apache.pekko.projection.ProjectionContext;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.scaladsl.AtLeastOnceFlowProjection;
import org.apache.pekko.projection.scaladsl.AtLeastOnceProjection;
import org.apache.pekko.projection.scaladsl.AtMostOnceProjection;
import org.apache.pekko.projection.scaladsl.GroupedProjection;
import org.apache.pekko.projection.scaladsl.Handler;
import org.apache.pekko.projection.scaladsl.SourceProvider;
import org.apache.pekko.stream.scaladsl.FlowWithContext;
import scala.Function0;
import scala.collection.immutable.Seq;

/** Makes what {@link io.troupe.projection.ReplicatedProjection} makes, for Pekko's Scala API. */
public final class ReplicatedProjection {
  private ReplicatedProjection() {}

  /**
   * Returns a projection that stores an offset some time after its handler has completed. After a
   * failover, the handler gets the envelopes since the last stored offset again.
   */
  public static <O, E> AtLeastOnceProjection<O, E> atLeastOnce(
      ProjectionId id, SourceProvider<O, E> source, Function0<Handler<E>> handler) {
    return StoredProjection.atLeastOnce(id, source, handler);
  }

  /** Returns a projection that stores an offset after each group that its handler has completed. */
  public static <O, E> GroupedProjection<O, E> groupedWithin(
      ProjectionId id, SourceProvider<O, E> source, Function0<Handler<Seq<E>>> handler) {
    return StoredProjection.groupedWithin(id, source, handler);
  }

  /**
   * Returns a projection that stores the offset of each envelope before its handler gets it. After
   * a failure, that envelope is lost.
   */
  public static <O, E> AtMostOnceProjection<O, E> atMostOnce(
      ProjectionId id, SourceProvider<O, E> source, Function0<Handler<E>> handler) {
    return StoredProjection.atMostOnce(id, source, handler);
  }

  /** Returns a projection that is as {@link #atLeastOnce}. The flow must keep the order. */
  public static <O, E> AtLeastOnceFlowProjection<O, E> atLeastOnceFlow(
      ProjectionId id,
      SourceProvider<O, E> source,
      FlowWithContext<E, ProjectionContext, Done, ProjectionContext, ?> handler) {
    return StoredProjection.atLeastOnceFlow(id, source, handler);
  }
}

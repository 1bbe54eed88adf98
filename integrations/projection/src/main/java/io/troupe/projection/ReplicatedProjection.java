package io.troupe.projection;

import io.troupe.projection.internal.pekko.StoredProjection;
import java.util.List;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.projection.ProjectionContext;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.javadsl.AtLeastOnceFlowProjection;
import org.apache.pekko.projection.javadsl.AtLeastOnceProjection;
import org.apache.pekko.projection.javadsl.AtMostOnceProjection;
import org.apache.pekko.projection.javadsl.GroupedProjection;
import org.apache.pekko.projection.javadsl.Handler;
import org.apache.pekko.projection.javadsl.SourceProvider;
import org.apache.pekko.stream.javadsl.FlowWithContext;

/**
 * Makes Pekko projections whose offsets are in Troupe's store. Run them with {@link
 * ProjectionWorkers}, with Pekko's {@code ProjectionBehavior}, or with its {@code
 * ProjectionTestKit}. Pekko's {@code ProjectionManagement} works with them.
 *
 * <p>An offset must be a {@code Sequence}, a {@code TimeBasedUUID}, a {@code String}, a {@code
 * Long} or an {@code Integer}. With any other, the projection fails before its handler gets the
 * envelope. The name in a {@code ProjectionId} has no {@code |}.
 *
 * <p>Of all workers with one id, only the one that has started last can store an offset.
 */
public final class ReplicatedProjection {
  private ReplicatedProjection() {}

  /**
   * Returns a projection that stores an offset some time after its handler has completed. After a
   * failover, the handler gets the envelopes since the last stored offset again.
   */
  public static <O, E> AtLeastOnceProjection<O, E> atLeastOnce(
      ProjectionId id, SourceProvider<O, E> source, Supplier<Handler<E>> handler) {
    return StoredProjection.atLeastOnce(id, source, handler);
  }

  /** Returns a projection that stores an offset after each group that its handler has completed. */
  public static <O, E> GroupedProjection<O, E> groupedWithin(
      ProjectionId id, SourceProvider<O, E> source, Supplier<Handler<List<E>>> handler) {
    return StoredProjection.groupedWithin(id, source, handler);
  }

  /**
   * Returns a projection that stores the offset of each envelope before its handler gets it. After
   * a failure, that envelope is lost.
   */
  public static <O, E> AtMostOnceProjection<O, E> atMostOnce(
      ProjectionId id, SourceProvider<O, E> source, Supplier<Handler<E>> handler) {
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

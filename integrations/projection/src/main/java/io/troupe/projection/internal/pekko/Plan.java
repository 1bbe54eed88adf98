package io.troupe.projection.internal.pekko;

import io.troupe.sharding.spi.ProjectionFeed;
import io.troupe.sharding.spi.ProjectionSlot;
import java.util.Optional;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.StatusObserver;
import org.apache.pekko.projection.internal.HandlerStrategy;
import org.apache.pekko.projection.internal.OffsetStrategy;
import org.apache.pekko.projection.internal.ProjectionSettings;
import org.apache.pekko.projection.scaladsl.SourceProvider;

/** All that the attempts of one running projection share. */
record Plan<O, E>(
    ProjectionId id,
    SourceProvider<O, E> source,
    Optional<ProjectionFeed> feed,
    ProjectionSlot slot,
    OffsetStrategy offsets,
    HandlerStrategy handler,
    HandlerActor actor,
    StatusObserver<E> observer,
    ProjectionSettings settings) {}

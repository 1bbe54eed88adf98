package io.troupe.projection;

import org.apache.pekko.projection.ProjectionId;

/**
 * The part of a projection by slices that one worker reads.
 *
 * @param id the id that the worker's projection must have. Its key is {@code MIN-MAX}
 * @param min the first slice, from 0
 * @param max the last slice, up to 1,023
 */
public record SliceRange(ProjectionId id, int min, int max) {}

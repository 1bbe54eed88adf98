package io.troupe.protocols.ring;

/**
 * A rule that says where keys live, under its former name.
 *
 * @deprecated Use {@link PlacementRule}.
 */
@Deprecated
public interface Placement extends PlacementRule {}

/**
 * The support that two nodes promise each other, once for all groups that they share.
 *
 * <p>Most groups are at rest most of the time. If each of them had to make its leader heard, a
 * thousand groups would cost a thousand heartbeats. So nodes tell each other that they live, and
 * the followers of a group at rest keep to its leader as long as the two nodes support each other.
 */
@InternalApi
@NullMarked
package io.troupe.protocols.support;

import io.troupe.protocols.InternalApi;
import org.jspecify.annotations.NullMarked;

/**
 * The public API of a replicated group: write a {@link io.troupe.actors.StateMachine}, describe it
 * as a {@link io.troupe.actors.ReplicatedGroup}, start it through the {@link
 * io.troupe.actors.Troupe} extension and use the {@link io.troupe.actors.Group} it returns.
 *
 * <p>Packages below {@code io.troupe.actors.internal} are not API, and may change with any release.
 */
@NullMarked
package io.troupe.actors;

import org.jspecify.annotations.NullMarked;

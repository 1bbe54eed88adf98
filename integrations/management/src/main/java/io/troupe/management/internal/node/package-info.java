/** Starts management in an ActorSystem, and registers it with Pekko Management. */
@NullMarked
package io.troupe.management.internal.node;

import org.jspecify.annotations.NullMarked;

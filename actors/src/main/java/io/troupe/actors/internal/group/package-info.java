/**
 * The types that all packages of a group share (internal): its settings, its timers, and the
 * supertype of the messages to its replica.
 */
@NullMarked
package io.troupe.actors.internal.group;

import org.jspecify.annotations.NullMarked;

/**
 * The entities that tests use when the entity is not their subject. A test changes a trait of one
 * by overriding Pekko's own method, such as {@code retentionCriteria} or {@code signalHandler}. A
 * test that needs messages or a state of its own gives its handlers to {@link EventScript}, {@link
 * StateScript} or {@link ScriptedActor}.
 */
@NullMarked
package io.troupe.rig.samples;

import org.jspecify.annotations.NullMarked;

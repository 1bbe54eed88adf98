/**
 * The interface of a LevelDB engine, and the engine in pure Java. Internal.
 *
 * <p>The build moves the port's classes to other packages, so no public signature here names one.
 */
@NullMarked
package io.troupe.persistence.engine;

import org.jspecify.annotations.NullMarked;

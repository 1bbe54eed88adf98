/**
 * The types that the local and the replicated plugins share. Applications need only the queries and
 * the state store for Scala.
 */
@NullMarked
package io.troupe.persistence.plugin;

import org.jspecify.annotations.NullMarked;

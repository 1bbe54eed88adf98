/**
 * Backups as objects in a target: writing, finding, verifying and deleting them. Uses no class of
 * Pekko, so that it runs without an application.
 */
@NullMarked
package io.troupe.sharding.internal.backup.format;

import org.jspecify.annotations.NullMarked;

/** Long work that clients start and then poll. */
@NullMarked
package io.troupe.management.internal.jobs;

import org.jspecify.annotations.NullMarked;

/** Serves the dashboard: its files, and the stream of events that keeps it live. */
@NullMarked
package io.troupe.management.internal.dashboard;

import org.jspecify.annotations.NullMarked;

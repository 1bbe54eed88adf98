/** Routes, health checks, metrics and a dashboard for an application that runs Troupe. */
@NullMarked
package io.troupe.management;

import org.jspecify.annotations.NullMarked;

/** Decides who may call a route, and which files a caller may name. */
@NullMarked
package io.troupe.management.internal.security;

import org.jspecify.annotations.NullMarked;

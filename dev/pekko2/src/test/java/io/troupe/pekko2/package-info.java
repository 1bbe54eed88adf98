/** Troupe's installed jars, which are compiled with Pekko 1, in a program for Pekko 2. */
@NullMarked
package io.troupe.pekko2;

import org.jspecify.annotations.NullMarked;

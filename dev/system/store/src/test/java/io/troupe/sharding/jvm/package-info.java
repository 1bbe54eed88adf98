/** Nodes in JVMs that restrict native access and final fields. */
@NullMarked
package io.troupe.sharding.jvm;

import org.jspecify.annotations.NullMarked;

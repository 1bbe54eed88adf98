/** The one runner of long work, with the rules that all jobs share. */
@NullMarked
package io.troupe.sharding.internal.node.job;

import org.jspecify.annotations.NullMarked;

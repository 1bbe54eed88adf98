/** The work of the replicated persistence plugins: the journal and its queries. */
@NullMarked
package io.troupe.sharding.internal.node.plugins;

import org.jspecify.annotations.NullMarked;

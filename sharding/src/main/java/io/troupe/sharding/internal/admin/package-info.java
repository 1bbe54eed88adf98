/** The status of the store, and the procedures that drain, admit, replace and recover nodes. */
@NullMarked
package io.troupe.sharding.internal.admin;

import org.jspecify.annotations.NullMarked;

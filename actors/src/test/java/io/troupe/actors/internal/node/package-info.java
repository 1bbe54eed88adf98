@NullMarked
package io.troupe.actors.internal.node;

import org.jspecify.annotations.NullMarked;

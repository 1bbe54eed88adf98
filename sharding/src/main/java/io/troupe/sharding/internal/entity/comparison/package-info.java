/**
 * Tells the repeat of a keyed command from another command. Its verdicts never change.
 *
 * <p>Commands are compared by their fields, because serialized bytes differ with each {@code
 * replyTo}, and with the order of a set. A false difference refuses a true repeat, so {@code
 * FieldKind} leaves caches out. Code cannot tell {@code validate()} from {@code markUrgent()}. So
 * such a field counts, but the node that asks remembers, by identity, that it was unset at the
 * first ask ({@code FirstValues}). What stays in doubt counts, as a refusal is loud and a wrong
 * reply is not.
 */
@NullMarked
package io.troupe.sharding.internal.entity.comparison;

import org.jspecify.annotations.NullMarked;

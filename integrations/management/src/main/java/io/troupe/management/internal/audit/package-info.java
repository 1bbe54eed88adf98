/** Takes each request through the guard to its handler, and into the audit trail. */
@NullMarked
package io.troupe.management.internal.audit;

import org.jspecify.annotations.NullMarked;

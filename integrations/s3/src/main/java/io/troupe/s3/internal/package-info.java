/** The target, its settings and its client. */
@NullMarked
package io.troupe.s3.internal;

import org.jspecify.annotations.NullMarked;

/** Tests of the operator's tools. */
@NullMarked
package io.troupe.persistence.tools;

import org.jspecify.annotations.NullMarked;

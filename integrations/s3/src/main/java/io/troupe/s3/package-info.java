/** Backups in a bucket of Amazon S3, or of a server with the same API. */
@NullMarked
package io.troupe.s3;

import org.jspecify.annotations.NullMarked;

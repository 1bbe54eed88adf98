/**
 * The operators' requests: the status, the procedures for nodes, erasure, and the start of every
 * other job.
 */
@NullMarked
package io.troupe.sharding.internal.admin;

import org.jspecify.annotations.NullMarked;

package io.troupe.sharding.internal.ring;

/** The names in the {@code reference.conf} of 2c5f7b03, which applications may have copied. */
interface FormerNames {}

final class FoundersCheck extends io.troupe.sharding.internal.cluster.ring.FoundersCheck {}

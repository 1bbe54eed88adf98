package io.troupe.sharding.ring;

/** The names in the {@code reference.conf} of 58752d80, which applications may have copied. */
interface FormerNames {}

final class FoundersCheck extends io.troupe.sharding.internal.cluster.ring.FoundersCheck {}

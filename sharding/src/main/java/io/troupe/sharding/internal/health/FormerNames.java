package io.troupe.sharding.internal.health;

/**
 * The names in the {@code reference.conf} of 2c5f7b03, which applications may have copied. Of a
 * message only the name is needed, as the present bindings apply too.
 */
interface FormerNames {}

final class HealthSerializer extends io.troupe.sharding.internal.cluster.health.HealthSerializer {}

interface HealthMessage {}

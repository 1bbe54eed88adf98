package io.troupe.sharding.entity;

import org.apache.pekko.actor.ExtendedActorSystem;

/**
 * The names in the {@code reference.conf} of 58752d80, which applications may have copied. Of a
 * message only the name is needed, as the present bindings apply too.
 */
interface FormerNames {}

final class EntityMessageSerializer
    extends io.troupe.sharding.internal.entity.EntityMessageSerializer {
  EntityMessageSerializer(ExtendedActorSystem system) {
    super(system);
  }
}

interface RegionMessage {}

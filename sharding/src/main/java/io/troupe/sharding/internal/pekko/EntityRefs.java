package io.troupe.sharding.internal.pekko;

import java.util.Optional;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.cluster.sharding.typed.internal.EntityRefImpl;
import org.apache.pekko.cluster.sharding.typed.internal.EntityTypeKeyImpl;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import scala.jdk.javaapi.OptionConverters;

/** Makes Pekko's own references to entities, which send Pekko's envelope to any region. */
public final class EntityRefs {
  private EntityRefs() {}

  public static <M> EntityRefImpl<M> of(
      ActorRef region, EntityTypeKey<M> type, String entityId, Optional<String> dataCenter) {
    return new EntityRefImpl<>(
        region, entityId, (EntityTypeKeyImpl<M>) type, OptionConverters.toScala(dataCenter));
  }
}

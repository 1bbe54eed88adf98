package io.troupe.projection.internal.pekko;

import io.troupe.sharding.plugin.ReplicatedStateStore;
import io.troupe.sharding.spi.ProjectionFeed;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.persistence.state.scaladsl.DurableStateStore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the query behind a source provider of Pekko or Troupe. Only its private fields tell. */
final class Feeds {
  private static final Logger LOG = LoggerFactory.getLogger(Feeds.class);

  private Feeds() {}

  /** Returns empty for any other provider, and for a query of another plugin. */
  static Optional<ProjectionFeed> of(Object provider) {
    String name = provider.getClass().getName();
    if (!name.startsWith("org.apache.pekko.projection.")
        && !name.equals("io.troupe.projection.StateChanges")) {
      return Optional.empty();
    }
    Map<String, Object> fields = fieldsOf(provider);
    Optional<Object> plugin = fields.values().stream().filter(Feeds::isPluginOfTroupe).findAny();
    boolean isOfStates =
        plugin.filter(DurableStateStore.class::isInstance).isPresent()
            || plugin.filter(ReplicatedStateStore.class::isInstance).isPresent();
    if (plugin.isEmpty()) {
      return Optional.empty();
    } else if (fields.get("tag") instanceof String tag) {
      return Optional.of(new ProjectionFeed(true, tag, 0, 0, isOfStates));
    } else if (fields.get("entityType") instanceof String type
        && fields.get("minSlice") instanceof Integer min
        && fields.get("maxSlice") instanceof Integer max) {
      return Optional.of(new ProjectionFeed(false, type, min, max, isOfStates));
    }
    return Optional.empty();
  }

  private static boolean isPluginOfTroupe(@Nullable Object value) {
    return value != null
        && value.getClass().getPackageName().equals(ReplicatedStateStore.class.getPackageName());
  }

  private static Map<String, Object> fieldsOf(Object provider) {
    Map<String, Object> fields = new HashMap<>();
    for (Field field : provider.getClass().getDeclaredFields()) {
      try {
        field.setAccessible(true);
        fields.put(field.getName(), field.get(provider));
      } catch (IllegalAccessException | InaccessibleObjectException e) {
        LOG.warn(
            "the lag of a projection that reads from {} is not known: open its package to Troupe,"
                + " with --add-opens ({})",
            provider.getClass().getName(),
            e.toString());
        return Map.of();
      }
    }
    return fields;
  }
}

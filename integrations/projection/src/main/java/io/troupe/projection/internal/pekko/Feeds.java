package io.troupe.projection.internal.pekko;

import io.troupe.actors.TroupeConfigurationException;
import io.troupe.sharding.plugin.ReplicatedStateStore;
import io.troupe.sharding.spi.ProjectionFeed;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.persistence.query.javadsl.ReadJournal;
import org.apache.pekko.persistence.state.scaladsl.DurableStateStore;
import org.jspecify.annotations.Nullable;

/** Finds the query behind a source provider of Pekko or Troupe. Only its private fields tell. */
final class Feeds {
  private static final List<String> PROVIDERS =
      List.of(
          "org.apache.pekko.projection.eventsourced.",
          "org.apache.pekko.projection.state.",
          "io.troupe.projection.StateChanges");
  private static final List<Class<?>> PLUGINS =
      List.of(
          ReadJournal.class,
          org.apache.pekko.persistence.query.scaladsl.ReadJournal.class,
          DurableStateStore.class,
          org.apache.pekko.persistence.state.javadsl.DurableStateStore.class);

  private Feeds() {}

  /**
   * Returns empty for any other provider, and for a query of another plugin.
   *
   * @throws TroupeConfigurationException if a provider of Pekko does not show its query
   */
  static Optional<ProjectionFeed> of(Object provider) {
    String name = provider.getClass().getName();
    if (PROVIDERS.stream().noneMatch(name::startsWith)) {
      return Optional.empty();
    }
    Map<String, Object> fields = fieldsOf(provider);
    Optional<Object> plugin = fields.values().stream().filter(Feeds::isPluginOfTroupe).findAny();
    boolean isOfStates =
        plugin.filter(DurableStateStore.class::isInstance).isPresent()
            || plugin.filter(ReplicatedStateStore.class::isInstance).isPresent();
    if (fields.values().stream()
        .noneMatch(it -> PLUGINS.stream().anyMatch(type -> type.isInstance(it)))) {
      throw refusal(provider, "it has no field for its plugin");
    } else if (plugin.isEmpty()) {
      return Optional.empty();
    } else if (fields.get("tag") instanceof String tag) {
      return Optional.of(new ProjectionFeed(true, tag, 0, 0, isOfStates));
    } else if (fields.get("entityType") instanceof String type
        && fields.get("minSlice") instanceof Integer min
        && fields.get("maxSlice") instanceof Integer max) {
      return Optional.of(new ProjectionFeed(false, type, min, max, isOfStates));
    }
    throw refusal(provider, "it has no fields for its tag or slices");
  }

  private static TroupeConfigurationException refusal(Object provider, String why) {
    return new TroupeConfigurationException(
        "Troupe refuses projections from %s, which does not show its query (%s): use Pekko Projections 1.0 or 1.1, on the class path"
            .formatted(provider.getClass().getName(), why));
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
        throw refusal(provider, e.toString());
      }
    }
    return fields;
  }
}

package io.troupe.actors.internal.pekko;

import io.troupe.actors.TroupeConfigurationException;
import io.troupe.persistence.internal.pekko.PekkoFeature;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.util.List;
import org.apache.pekko.actor.ActorSystem.Settings;
import org.apache.pekko.actor.typed.ActorSystem;
import scala.collection.immutable.Set;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Exempts Troupe's local messages from {@code serialize-messages} and {@code serialize-creators},
 * as Pekko exempts its own. Tests turn these on to check the application's classes.
 *
 * <p>Pekko has a list of exempt prefixes, but a library cannot add to it in {@code reference.conf}:
 * Pekko's value replaces it if Pekko's jar comes first. So this class extends the list in the
 * ActorSystem's settings, and only if one of the two checks is on.
 */
public final class SerializationCheck {
  private static final String KEY = "pekko.actor.no-serialization-verification-needed-class-prefix";
  private static final String FIELD = "NoSerializationVerificationNeededClassPrefix";

  /** The last one is an argument of all {@code Props} that are made from a creator. */
  private static final List<String> PREFIXES =
      List.of(
          "io.troupe.actors.",
          "io.troupe.protocols.",
          "io.troupe.persistence.",
          "io.troupe.sharding.",
          Class.class.getName());

  private SerializationCheck() {}

  /**
   * Adds the exemption. Call it before Troupe's actors start.
   *
   * @throws TroupeConfigurationException if Java or this version of Pekko does not allow it
   */
  public static void exemptTroupe(ActorSystem<?> system) {
    Settings settings = system.settings().classicSettings();
    Set<String> exempt = settings.NoSerializationVerificationNeededClassPrefix();
    boolean isChecked = settings.SerializeAllMessages() || settings.SerializeAllCreators();
    if (!isChecked || PREFIXES.stream().allMatch(exempt::contains)) {
      return;
    }
    try {
      Field field = Settings.class.getDeclaredField(FIELD);
      field.setAccessible(true);
      field.set(settings, exempt.concat(CollectionConverters.asScala(PREFIXES)));
    } catch (ReflectiveOperationException | InaccessibleObjectException refused) {
      String quoted = PREFIXES.stream().map(it -> '"' + it + '"').toList().toString();
      throw new TroupeConfigurationException(
          "Troupe cannot exempt its own messages from serialize-messages and serialize-creators: add %s to %s%s"
              .formatted(
                  quoted,
                  KEY,
                  refused instanceof IllegalAccessException
                      ? ", or " + PekkoFeature.ALLOW_FINAL_FIELDS
                      : ""),
          refused);
    }
  }
}

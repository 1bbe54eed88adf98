package io.troupe.persistence.plugin;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.pekko.annotation.InternalApi;

/** Finds the journal whose event adapters a read journal applies. */
@InternalApi
public final class WritePlugin {
  private static final String KEY = "write-plugin";

  private WritePlugin() {}

  /** Returns whether the section of a read journal names a journal in {@code write-plugin}. */
  public static boolean isSet(Config query) {
    return query.hasPath(KEY) && !query.getString(KEY).isEmpty();
  }

  /**
   * Returns the journal that a read journal's {@code write-plugin} names. Without one, that is the
   * default journal if it writes the events that are read, and otherwise {@code fallback}.
   *
   * @param system the configuration of the actor system
   * @param query the section of the read journal
   * @param path of that section
   * @param fallback a journal that writes the events that are read
   * @param sameData keys in whose values all such journals agree
   * @throws ConfigException if the key names anything but such a journal
   */
  public static String of(
      Config system, Config query, String path, String fallback, String... sameData) {
    Predicate<String> writes =
        id ->
            !id.isEmpty()
                && Stream.of(sameData)
                    .allMatch(key ->
                        system.hasPath(id + "." + key)
                            && system
                                .getString(id + "." + key)
                                .equals(system.getString(fallback + "." + key)));
    if (!isSet(query)) {
      String standard = system.getString("pekko.persistence.journal.plugin");
      return writes.test(standard) ? standard : fallback;
    }
    String named = query.getString(KEY);
    if (!writes.test(named)) {
      throw new ConfigException.BadValue(
          path + "." + KEY,
          ("%s is no journal with the %s of %s; name the journal that writes the"
                  + " events, or leave the key empty")
              .formatted(named, String.join(" and ", sameData), fallback));
    }
    return named;
  }
}

package io.troupe.actors.spi;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reads lists of nodes, also from one text, as an environment variable or a system property gives
 * it: {@code a,b}, {@code a b}, {@code [a, b]} or {@code ["a", "b"]}. The methods throw {@link
 * ConfigException} for anything else.
 */
public final class ConfigLists {
  private ConfigLists() {}

  /** Returns a list whose entries may be objects. */
  public static ConfigList values(Config config, String key) {
    if (config.getValue(key).valueType() != ConfigValueType.STRING) {
      return config.getList(key);
    }
    String text = config.getString(key).strip();
    String entries = text.matches("(?s)\\[.*]") ? text.substring(1, text.length() - 1) : text;
    if (entries.contains("{")) {
      ConfigParseOptions options = ConfigParseOptions.defaults().setOriginDescription(key);
      return ConfigFactory.parseString("list = [" + entries + "]", options).getList("list");
    }
    return ConfigValueFactory.fromIterable(
        Stream.of(entries.split("[\\s,;\"']+")).filter(entry -> !entry.isEmpty()).toList(), key);
  }

  /** Returns a list of texts. */
  public static List<String> strings(Config config, String key) {
    return values(config, key).atPath(key).getStringList(key);
  }
}

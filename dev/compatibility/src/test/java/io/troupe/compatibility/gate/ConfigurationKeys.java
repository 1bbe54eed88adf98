package io.troupe.compatibility.gate;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The blocks below {@code troupe} in all {@code reference.conf} files, each with its keys. The
 * class of a plugin is part of its key's fact, since applications copy it into blocks of their own.
 * The include of the switch is one more subject, with what it sets.
 */
final class ConfigurationKeys {
  private static final String SWITCH = "troupe-switch.conf";

  private ConfigurationKeys() {}

  static Listing today() {
    Map<String, Set<String>> blocks = new TreeMap<>();
    add("troupe", ConfigFactory.defaultReference().getObject("troupe"), blocks);
    blocks.put("include " + SWITCH, settingsOfSwitch());
    return new Listing(blocks);
  }

  /**
   * The values of Artery's keys are tuning. All other values decide what an application runs on.
   */
  private static Set<String> settingsOfSwitch() {
    Set<String> facts = new TreeSet<>();
    for (var entry : ConfigFactory.parseResources(SWITCH).entrySet()) {
      String key = entry.getKey();
      facts.add(key.startsWith("pekko.remote.") ? key : key + " = " + entry.getValue().unwrapped());
    }
    return facts;
  }

  private static void add(String path, ConfigObject block, Map<String, Set<String>> blocks) {
    Set<String> keys = new TreeSet<>();
    block.forEach((key, value) -> {
      keys.add(key.equals("class") ? "class = " + value.unwrapped() : key);
      if (value instanceof ConfigObject inner && !inner.isEmpty()) {
        add(path + "." + key, inner, blocks);
      }
    });
    blocks.put(path, keys);
  }
}

package io.troupe.compatibility.documented;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The blocks below {@code troupe} in all {@code reference.conf} files, each with its keys. The
 * include of the switch is one more subject, with what it sets.
 */
final class ConfigurationKeys {
  private static final String SWITCH = "troupe-switch.conf";
  static final String SWITCH_SUBJECT = "include " + SWITCH;

  private ConfigurationKeys() {}

  static Map<String, Set<String>> today() {
    Map<String, Set<String>> blocks = new TreeMap<>();
    add("settings troupe", ConfigFactory.defaultReference().getObject("troupe"), blocks);
    blocks.put(SWITCH_SUBJECT, settingsOfSwitch());
    return blocks;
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
      keys.add("key " + key);
      if (value instanceof ConfigObject inner && !inner.isEmpty()) {
        add(path + "." + key, inner, blocks);
      }
    });
    blocks.put(path, keys);
  }
}

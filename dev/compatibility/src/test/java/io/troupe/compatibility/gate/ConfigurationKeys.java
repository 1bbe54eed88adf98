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
 */
final class ConfigurationKeys {
  private ConfigurationKeys() {}

  static Listing today() {
    Map<String, Set<String>> blocks = new TreeMap<>();
    add("troupe", ConfigFactory.defaultReference().getObject("troupe"), blocks);
    return new Listing(blocks);
  }

  private static void add(String path, ConfigObject block, Map<String, Set<String>> blocks) {
    Set<String> keys = new TreeSet<>();
    block.forEach(
        (key, value) -> {
          keys.add(key.equals("class") ? "class = " + value.unwrapped() : key);
          if (value instanceof ConfigObject inner && !inner.isEmpty()) {
            add(path + "." + key, inner, blocks);
          }
        });
    blocks.put(path, keys);
  }
}

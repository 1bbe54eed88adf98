package io.troupe.sharding;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValue;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Troupe shares the application's class path, and does not depend on its order. */
class ClassPathTest {
  private static final ClassLoader LOADER = ClassPathTest.class.getClassLoader();

  /** This class path has all published artifacts, with their dependencies. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "com/google/protobuf/Message.class",
        "com/google/common/base/Preconditions.class",
        "io/netty/buffer/ByteBuf.class",
        "io/netty/util/Version.class"
      })
  void no_artifact_brings_protobuf_guava_or_netty(String resource) {
    assertThat(LOADER.getResource(resource)).isNull();
  }

  @Test
  void the_defaults_are_the_same_before_and_after_pekko_and_in_one_shaded_jar() throws IOException {
    List<String> own = new ArrayList<>();
    List<String> others = new ArrayList<>();
    for (URL file : Collections.list(LOADER.getResources("reference.conf"))) {
      try (InputStream in = file.openStream()) {
        String text = new String(in.readAllBytes(), UTF_8);
        (text.contains("io.troupe.") ? own : others).add(text);
      }
    }
    List<String> first = Stream.concat(own.stream(), others.stream()).toList();
    List<String> last = Stream.concat(others.stream(), own.stream()).toList();

    assertThat(own).hasSizeGreaterThanOrEqualTo(3);
    assertThat(values(merged(last))).isEqualTo(values(merged(first)));
    assertThat(values(appended(last))).isEqualTo(values(appended(first)));
  }

  /** Merges as the files of several jars are: the first wins. */
  private static Config merged(List<String> files) {
    return files.stream()
        .map(ConfigFactory::parseString)
        .reduce(Config::withFallback)
        .orElseThrow();
  }

  /** Merges as a shaded jar does: the last wins. */
  private static Config appended(List<String> files) {
    return ConfigFactory.parseString(String.join("\n", files));
  }

  /** The order of a list, as of extensions, does not count. */
  private static Map<String, Object> values(Config config) {
    Map<String, Object> values = new TreeMap<>();
    for (Map.Entry<String, ConfigValue> entry : config.resolve().entrySet()) {
      Object value = entry.getValue().unwrapped();
      values.put(entry.getKey(), value instanceof List<?> list ? new HashSet<>(list) : value);
    }
    return values;
  }
}

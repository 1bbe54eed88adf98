package io.troupe.compatibility.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.compatibility.data.NeedsBuiltReleases;
import io.troupe.compatibility.data.Release;
import io.troupe.testkit.multijvm.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * An application's configuration is a copy of a release's {@code reference.conf} files, and of its
 * switch.
 */
@NeedsBuiltReleases
class CopiedDefaultsTest {
  private static final Pattern CLASS = Pattern.compile("io\\.troupe\\.[a-z0-9.]+[A-Z][\\w$]+");

  @ParameterizedTest
  @FieldSource("io.troupe.compatibility.data.Release#ALL")
  void a_node_starts_and_stores_an_event(Release release, @TempDir Path directory)
      throws Exception {
    String copy = defaultsOf(release);
    String own =
        """
        troupe { data-dir = "%s", sharding.founding-nodes = [node-1] }
        pekko.actor.provider = cluster
        pekko.actor { allow-java-serialization = on, warn-about-java-serializer-usage = off }
        pekko.remote.artery.canonical { hostname = "127.0.0.1", port = %d }
        pekko.cluster { seed-nodes = ["pekko://service@127.0.0.1:%<d"], jmx.enabled = off }
        pekko.management.http { hostname = "127.0.0.1", port = 0 }
        troupe.gateway.direct.port = 0
        """
            .formatted(directory, FreePorts.take(1).get(0));
    Config config = ConfigFactory.parseString(copy + CounterService.SETTINGS + own);

    assertThat(CounterService.count(ConfigFactory.load(config))).isEqualTo(1);
    // Pekko loads some classes only when another node joins, or a probe asks.
    assertThat(CLASS.matcher(copy).results())
        .isNotEmpty()
        .allSatisfy(
            name -> assertThatCode(() -> Class.forName(name.group())).doesNotThrowAnyException());
  }

  private static String defaultsOf(Release release) throws IOException, InterruptedException {
    Process git =
        new ProcessBuilder(
                "git",
                "grep",
                "-h",
                "--no-line-number",
                "--no-color",
                "^",
                release.commit(),
                "--",
                ":/*/src/main/resources/reference.conf",
                ":/*/src/main/resources/troupe-switch.conf")
            .redirectErrorStream(true)
            .start();
    String text = new String(git.getInputStream().readAllBytes(), UTF_8);
    assertThat(git.waitFor()).as(text).isZero();
    return text;
  }
}

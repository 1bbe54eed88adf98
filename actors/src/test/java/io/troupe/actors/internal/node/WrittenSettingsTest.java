package io.troupe.actors.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.troupe.actors.Troupe;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.Address;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings as people write them: each is understood, refused with the fix, or warned of. */
class WrittenSettingsTest {
  private static final GroupId GROUP = new GroupId("g");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      textBlock =
          """
          troupe.data-dir = '/srv/x'        | has quotes as part of the path
          troupe.data-dir = “/srv/x”        | troupe.data-dir
          troupe.data-dir = "~/x"           | write ${HOME}"/path"
          troupe.data-dir = "${X}/x"        | write it outside the quotes
          troupe.data-dir = "$HOME/x"       | write it outside the quotes
          troupe.data-dir = "%DATA%/x"      | write it outside the quotes
          troupe.data-dir = ""              | is empty
          troupe.data-dir = "/srv/x "       | white space
          troupe.data-dir = "/srv/\\uFFFDx" | save the configuration as UTF-8
          troupe.data-dir = "/srv/\\ud83d"  | LANG=C.UTF-8
          Troupe.data-dir = /srv/x          | write troupe, in lower case
          troupe.log.journal-plugin-id = x.y       | no such journal plugin
          troupe.log.journal-plugin-id = pekko.actor | no such journal plugin
          troupe.persistence.leveldb.journal.fsync = sometimes | fsync
          """)
  void a_mistake_is_refused_in_one_short_line(String line, String words) {
    assertThatExceptionOfType(TroupeConfigurationException.class)
        .isThrownBy(() -> Troupe.check("test", config("troupe.node-id = a\n" + line)))
        .satisfies(refusal ->
            assertThat(refusal.getMessage()).contains(words).hasLineCount(1).hasSizeLessThan(300));
  }

  @Test
  void a_doubtful_directory_that_has_data_is_used_with_a_warning(@TempDir Path parent)
      throws IOException {
    Path directory = parent.resolve("${X}");
    Files.createFile(Files.createDirectories(directory).resolve(NodeStart.INCARNATION));

    DataDirSetting setting =
        DataDirSetting.read(
            config("")
                .withValue("troupe.data-dir", ConfigValueFactory.fromAnyRef(directory.toString())));

    assertThat(setting.require()).isEqualTo(directory);
    assertThat(setting.doubt()).isPresent();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a,b,c",
        " a, b, c, ",
        "a b c",
        "a;b;c",
        "[a, b, c]",
        "[\"a\",\"b\",\"c\"]",
        "'a,b,c'",
        "a\nb\nc\n"
      })
  void a_list_of_nodes_may_be_one_text(String text) {
    Config section = ConfigValueFactory.fromAnyRef(text).atKey("voters");

    assertThat(new GroupSettingsReader(settings("")).read(GROUP, section).voters())
        .isEqualTo(nodes("a b c"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          troupe.raft.election-timeout = 1h           | troupe.raft.election-timeout = 1h: a group may be without a leader
          troupe.groups.g.raft.election-timeout = 60s | troupe.groups.g.raft.election-timeout = 60s
          troupe.client.request-timeout = 5           | troupe.client.request-timeout = 5 has no unit
          troupe.gateway.seek-interval = "500"        | counts as milliseconds
          pekko.actor { provider = cluster, allow-java-serialization = on } | allow-java-serialization = on
          """)
  void a_setting_that_hardly_anybody_means_is_warned_of(String line, String words) {
    assertThat(settings(line).warnings()).singleElement().asString().contains(words);
  }

  @Test
  void the_defaults_and_three_voters_are_not() {
    assertThat(settings("pekko.actor.provider = cluster").warnings()).isEmpty();
    assertThat(DoubtfulSettings.ofVoters(GROUP, nodes("a b c"), new NodeId("a"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "a, stops when one node does",
    "a b, stops when one node does",
    "a b c d, odd number",
    "b c d, does not name this node"
  })
  void unfit_voters_are_warned_of(String voters, String words) {
    assertThat(DoubtfulSettings.ofVoters(GROUP, nodes(voters), new NodeId("a")).orElseThrow())
        .contains("troupe.groups.g.voters", words);
  }

  private static List<NodeId> nodes(String names) {
    return Stream.of(names.split(" ", -1)).map(NodeId::new).toList();
  }

  private static TroupeSettings settings(String lines) {
    return TroupeSettings.from(
        config(lines), new Address("pekko", "test"), WrittenSettingsTest.class.getClassLoader());
  }

  private static Config config(String lines) {
    return ConfigFactory.parseString(lines)
        .withFallback(ConfigFactory.defaultReference())
        .resolve();
  }
}

package io.troupe.compatibility.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("soak")
class OtherPekkoTest {
  private static final ChangedPekko RENAMED =
      new ChangedPekko()
          .withVersion("1.99.0")
          .with("actor/ActorSystemImpl", "extensions", "registry")
          .with("actor/CoordinatedShutdown", "tasks", "allTasks")
          .with("persistence/typed/state", "internalGet", "beginGet")
          .with("persistence/typed/internal/Running", "visibleState", "shownState")
          .with("persistence/typed/internal", "persistingEffect", "mainEffect")
          .with("projection/eventsourced", "tag", "label");

  @ParameterizedTest
  @ValueSource(strings = {"1.0.2", "3.0.0-M1"})
  void a_version_that_is_not_supported_is_refused(String version) throws Exception {
    ChangedPekko pekko = new ChangedPekko().withVersion(version);

    assertThat(pekko.use("check"))
        .contains("does not run on Pekko " + version, "use Pekko 1.1.3 to 2.1.0")
        .isEqualTo(pekko.use("start"));
  }

  @Test
  void queries_are_refused_on_a_version_that_lacks_their_interfaces() throws Exception {
    ChangedPekko pekko = new ChangedPekko().withVersion("1.1.5");

    assertThat(pekko.use("projection")).contains("refuses queries", "use Pekko 1.2");
  }

  @Test
  void a_later_version_that_lacks_a_method_for_entities_is_refused_at_the_start() throws Exception {
    ChangedPekko pekko =
        new ChangedPekko()
            .withVersion("1.99.0")
            .with("cluster/sharding", "limitUpdated", "limitChanged");

    assertThat(pekko.use("start")).contains("refuses entities", "limitUpdated");
  }

  @ParameterizedTest
  @CsvSource({
    "start, accepted",
    "switch, refuses the switch",
    "downing, refuses TroupeDowningProvider",
    "durable state, refuses troupe.sharding.durable-state",
    "running state, refuses to show the states",
    "effects, refuses DurableEffects",
    "projection, refuses projections from"
  })
  void a_feature_that_does_not_fit_is_refused_by_name(String feature, String answer)
      throws Exception {
    assertThat(RENAMED.use(feature)).contains(answer);
  }
}

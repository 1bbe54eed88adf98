package io.troupe.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.compatibility.data.Scenario.Engine;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReleaseRehearsal;
import io.troupe.sharding.View;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Rehearses the present build against the backups that the releases wrote. */
@Tag("ci")
class RehearsedBackupsTest {
  @TempDir Path directory;

  static Stream<Release> withChains() {
    return Release.ALL.stream().filter(it -> it.scenarios().contains(Scenario.BACKUPS));
  }

  static Stream<Release> withEffects() {
    return Release.ALL.stream().filter(it -> it.scenarios().contains(Scenario.EFFECTS));
  }

  private ReleaseRehearsal of(Release release, Scenario scenario) throws Exception {
    release.unpack(scenario, Engine.NATIVE, directory);
    return ReleaseRehearsal.of(
        directory.resolve("backups").toUri(),
        Systems.config(Engine.NATIVE, Entities.settings(Engine.NATIVE)));
  }

  @ParameterizedTest
  @MethodSource("withChains")
  void a_chain_gives_all_lines_and_no_erased_entity(Release release) throws Exception {
    EntityTypeKey<Notebook.Command> type =
        EntityTypeKey.create(Notebook.Command.class, Notebook.TYPE);
    List<Long> lines = new ArrayList<>();

    ReleaseRehearsal.Result result =
        of(release, Scenario.BACKUPS)
            .withEntity(
                Entity.of(type, it -> new Notebook(it.getEntityId())),
                DurableEffects.ofEvents(type, String.class, String.class)
                    .view(
                        View.of("lines", Long.class),
                        (all, rows) -> lines.add(all.lines().count())))
            .withoutType("State")
            .run(step -> {});

    assertThat(result.findings()).isEmpty();
    assertThat(lines).hasSameSizeAs(Notebooks.NAMES).containsOnly((long) Notebooks.LINES);
  }

  @ParameterizedTest
  @MethodSource("withEffects")
  void sends_timers_and_replies_are_read_and_leases_and_offsets_need_no_behavior(Release release)
      throws Exception {
    ReleaseRehearsal.Result result =
        of(release, Scenario.EFFECTS)
            .withEntity(
                Entity.of(Purse.TYPE, it -> new Purse(it.getEntityId(), true)),
                DurableEffects.none(Purse.TYPE))
            .run(step -> {});

    assertThat(result.toString())
        .contains("passes")
        .endsWith("Entities: 1, outbox messages: 3, timers: 2, replies: 5");
  }
}

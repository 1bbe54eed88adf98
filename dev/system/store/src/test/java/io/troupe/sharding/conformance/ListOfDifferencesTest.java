package io.troupe.sharding.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.persistence.internal.pekko.PekkoVersion;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.internal.entity.ShardingKeys;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.ReflectionSupport;

/** Nothing that Pekko offers is ignored in silence, and the manual lists what differs. */
class ListOfDifferencesTest {
  private static final List<String> IGNORED =
      ShardingKeys.IGNORED.stream().map(ShardingKeys.Ignored::name).toList();

  private static Set<String> declared() {
    return ReflectionSupport.streamAllClassesInPackage(
            Cases.class.getPackageName(), Cases.class::isAssignableFrom, name -> true)
        .flatMap(type -> Arrays.stream(type.getDeclaredMethods()))
        .flatMap(method -> Stream.ofNullable(method.getAnnotation(Case.class)))
        .flatMap(annotation -> Arrays.stream(annotation.differs()))
        .map(key -> key.replace(ShardingKeys.PREFIX, ""))
        .collect(Collectors.toSet());
  }

  @Test
  void the_manual_lists_exactly_the_differences_that_cases_declare() throws IOException {
    List<String> listed =
        Files.readAllLines(Path.of("../../../docs/reference/differences.md")).stream()
            .dropWhile(line -> !line.equals("## Keys and methods"))
            .skip(1)
            .takeWhile(line -> !line.startsWith("#"))
            .filter(line -> line.startsWith("|"))
            .flatMap(row -> Pattern.compile("`([^`]+)`").matcher(row.split("\\|")[1]).results())
            .map(key -> key.group(1))
            .toList();

    assertThat(listed).containsExactlyInAnyOrderElementsOf(declared()).containsAll(IGNORED);
  }

  @Test
  void every_key_of_pekko_is_honoured_or_reported() {
    assertThat(ConfigFactory.defaultReference().getObject("pekko.cluster.sharding").keySet())
        .containsExactlyInAnyOrderElementsOf(
            Stream.concat(ShardingKeys.HONOURED.stream(), IGNORED.stream())
                .filter(key ->
                    !(PekkoVersion.isAtLeast2() && key.equals("passivate-idle-entity-after")))
                .toList());
  }

  /** A new method in Pekko needs a case, and may need a difference. */
  @Test
  void pekko_has_no_option_or_method_that_the_cases_do_not_know() {
    assertThat(methodsOf(Entity.class).filter(name -> name.startsWith("with")))
        .containsOnly(
            "withEntityProps",
            "withSettings",
            "withStopMessage",
            "withMessageExtractor",
            "withRole",
            "withDataCenter",
            "withAllocationStrategy");
    assertThat(methodsOf(ClusterSharding.class))
        .containsOnly(
            "start",
            "internalStart",
            "startProxy",
            "shardRegion",
            "shardRegionProxy",
            "shardTypeNames",
            "getShardTypeNames",
            "defaultShardAllocationStrategy");
  }

  private static Stream<String> methodsOf(Class<?> type) {
    return Arrays.stream(type.getDeclaredMethods())
        .filter(method -> method.getModifiers() == Modifier.PUBLIC)
        .map(Method::getName);
  }

  @Test
  void settings_that_sharding_only_copies_from_other_sections_are_not_reported() {
    LoggedDifferences.startListening();
    ActorTestKit kit =
        ActorTestKit.create(
            "no-differences",
            ConfigFactory.load(
                ConfigFactory.parseString(
                    """
                    pekko.cluster.singleton.hand-over-retry-interval = 3s
                    pekko.cluster.distributed-data.gossip-interval = 3s
                    pekko.cluster.sharding.handoff-timeout = 3s
                    troupe.sharding.shards = 3
                    """)));
    try {
      ReplicatedSharding.get(kit.system())
          .init(Entity.of(EntityTypeKey.create(String.class, "A"), entity -> Behaviors.empty()));

      assertThat(LoggedDifferences.of(kit.system())).isEmpty();
    } finally {
      kit.shutdownTestKit();
    }
  }
}

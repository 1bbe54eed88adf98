package io.troupe.compatibility.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Codec;
import io.troupe.actors.RegisterSpec;
import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.SynodSpec;
import io.troupe.actors.Troupe;
import io.troupe.app.kv.KeyValueMachine;
import io.troupe.app.kv.KvCodec;
import io.troupe.sharding.ReplicatedDaemonProcess;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ReplicatedSingleton;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.Views;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Gives null to each parameter of the static methods of the main packages, and of the methods of a
 * node's extensions and handles. The exception must name the parameter.
 */
@Tag("full")
class NullArgumentsTest {
  private static final List<String> PACKAGES =
      List.of("io.troupe.actors", "io.troupe.sharding", "io.troupe.management");
  private static final String SETTINGS =
      """
      troupe { node-id = node-1, data-dir = "%s", sharding.shards = 2, management.server = off }
      troupe { groups.a.voters = [node-1], synods.a.members = [node-1], registers.a.members = [node-1] }
      """;

  @TempDir Path directory;

  private final List<Object> samples = new ArrayList<>();

  @Test
  void the_exception_for_a_null_names_its_parameter() throws Exception {
    var config = ConfigFactory.parseString(SETTINGS.formatted(directory.resolve("data")));
    ActorSystem<?> node =
        ActorSystem.create(Behaviors.empty(), "nulls", ConfigFactory.load(config));
    try {
      List<String> faults = new ArrayList<>();
      List<Object> handles = start(node);
      for (JavaClass type : TroupeClasses.inFiles(_ -> true)) {
        if (PACKAGES.contains(type.getPackageName()) && Api.includes(type)) {
          faults.addAll(faultsOf(type.reflect(), handles));
        }
      }
      assertThat(faults).isEmpty();
    } finally {
      node.terminate();
      node.getWhenTerminated().toCompletableFuture().join();
    }
  }

  /** Makes a right value of each common type. Returns the objects whose methods are called. */
  private List<Object> start(ActorSystem<?> node) {
    var group =
        ReplicatedGroup.of(
            "a", KeyValueMachine::new, KvCodec.commands(), KvCodec.queries(), KvCodec.replies());
    Path file = directory.resolve("file");
    URI uri = file.toUri();
    samples.addAll(
        List.of("a", node, node.settings().config(), group, Codec.utf8(), file, uri, String.class));
    samples.addAll(
        List.of(Duration.ofSeconds(1), Instant.EPOCH, List.of(), Set.of(), Optional.empty()));
    samples.add(EntityTypeKey.create(String.class, "A"));
    Troupe troupe = Troupe.get(node);
    return List.of(
        troupe,
        troupe.start(group),
        troupe.synod(SynodSpec.of("a", Codec.utf8())),
        troupe.register(RegisterSpec.of("a", Codec.utf8())),
        ReplicatedSharding.get(node),
        ReplicatedSingleton.get(node),
        ReplicatedDaemonProcess.get(node),
        ShardingAdmin.get(node),
        Views.get(node));
  }

  private List<String> faultsOf(Class<?> type, List<Object> handles) {
    Object handle = handles.stream().filter(type::isInstance).findFirst().orElse(null);
    return Stream.of(type.getDeclaredMethods())
        .filter(it -> Modifier.isPublic(it.getModifiers()) && !it.isSynthetic())
        .filter(it -> Modifier.isStatic(it.getModifiers()) || handle != null)
        .filter(it -> !(type.isEnum() && it.getName().equals("valueOf")))
        .flatMap(method ->
            IntStream.range(0, method.getParameterCount())
                .filter(index -> mustNotBeNull(method.getParameters()[index]))
                .mapToObj(index -> faultOf(method, handle, index))
                .flatMap(Optional::stream))
        .sorted()
        .toList();
  }

  private static boolean mustNotBeNull(Parameter parameter) {
    return !parameter.getType().isPrimitive()
        && !parameter.getAnnotatedType().isAnnotationPresent(Nullable.class);
  }

  /** Other parameters without a sample are null too, so the exception may name one of them. */
  private Optional<String> faultOf(Method method, @Nullable Object handle, int index) {
    Parameter[] parameters = method.getParameters();
    Object[] arguments = Stream.of(parameters).map(it -> sampleOf(it.getType())).toArray();
    arguments[index] = null;
    List<String> nulls =
        IntStream.range(0, arguments.length)
            .filter(each -> arguments[each] == null)
            .mapToObj(each -> parameters[each].getName())
            .toList();
    String seen;
    try {
      method.invoke(handle, arguments);
      seen = "is accepted";
    } catch (InvocationTargetException | IllegalAccessException thrown) {
      if (thrown.getCause() instanceof NullPointerException refusal
          && nulls.contains(refusal.getMessage())) {
        return Optional.empty();
      }
      seen = "gives " + thrown.getCause();
    }
    return Optional.of(
        "%s.%s: %s %s"
            .formatted(
                method.getDeclaringClass().getSimpleName(),
                method.getName(),
                parameters[index].getName(),
                seen));
  }

  private @Nullable Object sampleOf(Class<?> type) {
    if (type.isPrimitive()) {
      return type == boolean.class ? (Object) false : (Object) (byte) 1;
    }
    return samples.stream()
        .filter(type::isInstance)
        .findFirst()
        .orElseGet(() ->
            type.isInterface() && !type.isSealed()
                ? Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {type}, (_, _, _) -> null)
                : null);
  }
}

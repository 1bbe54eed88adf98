package io.troupe.sharding.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Runs each {@link Case} of a subclass on Cluster Sharding and on Troupe, and compares. All
 * subclasses share their clusters. {@code -Dcase=PART} selects cases by a regular expression, and
 * {@code -Dvariant=THREE_BUSY} one {@link Variant} of the soak.
 */
abstract class Cases {
  private static final SharedClusters CLUSTERS = new SharedClusters();

  @RegisterExtension
  static final BeforeAllCallback CLOSE_AFTER_THE_LAST_CLASS =
      context -> context.getRoot().getStore(Namespace.GLOBAL).put(Cases.class, CLUSTERS);

  /** The cases run at the same time, as most of them wait for most of their time. */
  @TestFactory
  List<DynamicTest> on_one_node() {
    return cases()
        .filter(method -> !method.getAnnotation(Case.class).soak())
        .map(method -> {
          CompletableFuture<Object> compared = inThread(() -> compare(method, Variant.ONE_IDLE));
          return DynamicTest.dynamicTest(method.getName(), () -> await(compared));
        })
        .toList();
  }

  /** The cases run one after the other, so that idle shards are idle. */
  @Tag("soak")
  @TestFactory
  Stream<DynamicTest> in_all_variants() {
    return Stream.of(Variant.values())
        .filter(variant -> variant.name().contains(System.getProperty("variant", "")))
        .flatMap(this::casesIn);
  }

  final Stream<DynamicTest> casesIn(Variant variant) {
    return cases()
        .map(method ->
            DynamicTest.dynamicTest(
                method.getName() + " " + variant, () -> compare(method, variant)));
  }

  private Stream<Method> cases() {
    return Arrays.stream(getClass().getDeclaredMethods())
        .filter(method -> method.isAnnotationPresent(Case.class))
        .filter(method -> method.getName().matches(".*(" + System.getProperty("case", "") + ").*"))
        .sorted(Comparator.comparing(Method::getName));
  }

  private Object compare(Method method, Variant variant) {
    CompletableFuture<Object> onPekko = inThread(() -> observe(method, variant, false));
    CompletableFuture<Object> onTroupe = inThread(() -> observe(method, variant, true));
    Object expected = await(onPekko);
    Object observed = await(onTroupe);
    String name = method.getName() + " " + variant;
    assertThat(expected).as("%s must return its observation", name).isNotNull();
    if (method.getAnnotation(Case.class).differs().length == 0) {
      assertThat(observed).as("%s: Troupe against Cluster Sharding", name).isEqualTo(expected);
    } else {
      assertThat(observed).as("%s declares a difference", name).isNotEqualTo(expected);
    }
    return observed;
  }

  private Object observe(Method method, Variant variant, boolean isTroupe) {
    try (Run run = new Run(CLUSTERS.get(isTroupe, variant.nodes), variant, method.getName())) {
      Object observed = method.invoke(this, run);
      if (isTroupe) {
        for (String key : method.getAnnotation(Case.class).differs()) {
          run.lastSystems().forEach(system -> LoggedDifferences.requireOnce(system, key));
        }
      }
      return observed;
    } catch (InvocationTargetException | IllegalAccessException e) {
      throw new AssertionError(
          "%s %s failed on %s: %s"
              .formatted(
                  method.getName(),
                  variant,
                  isTroupe ? "Troupe" : "Cluster Sharding",
                  e.getCause()),
          e.getCause() == null ? e : e.getCause());
    }
  }

  static <T> CompletableFuture<T> inThread(Supplier<T> work) {
    return CompletableFuture.supplyAsync(work, task -> new Thread(task, "conformance").start());
  }

  private static <T> T await(CompletableFuture<T> result) {
    try {
      return result.get(5, TimeUnit.MINUTES);
    } catch (Exception e) {
      throw e.getCause() instanceof AssertionError failed ? failed : new AssertionError(e);
    }
  }
}

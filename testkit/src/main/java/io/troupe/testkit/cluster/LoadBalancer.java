package io.troupe.testkit.cluster;

import io.troupe.testkit.multijvm.Waiting;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.FutureConverters;

/**
 * Passes the calls of a test to the applications on the nodes that serve, in turns. Thread-safe.
 */
final class LoadBalancer {
  private record Target(String node, Object application, AtomicInteger openCalls) {}

  private final List<Target> targets = new ArrayList<>();
  private final Predicate<String> isReady;
  private long turn;

  LoadBalancer(Predicate<String> isReady) {
    this.isReady = isReady;
  }

  /** Takes a node out without waiting for its calls. */
  synchronized void forget(String node) {
    targets.removeIf(target -> target.node().equals(node));
  }

  synchronized void add(String node, Object application) {
    targets.add(new Target(node, application, new AtomicInteger()));
  }

  /** Returns when the node gets no more calls, and has answered those that it has got. */
  void remove(String node) {
    List<Target> removed;
    synchronized (this) {
      removed = targets.stream().filter(target -> target.node().equals(node)).toList();
      targets.removeAll(removed);
    }
    Waiting.until(
        "the open calls of " + node,
        () -> removed.stream().allMatch(target -> target.openCalls().get() == 0));
  }

  <T> T client(Class<T> api, Predicate<String> nodes) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (method.getDeclaringClass() == Object.class) {
            return method.invoke(this, arguments);
          }
          return call(
              Waiting.untilPresent(
                  "a ready node whose start method has returned an object to call",
                  () -> begin(nodes.and(isReady))),
              method,
              arguments);
        };
    return api.cast(Proxy.newProxyInstance(api.getClassLoader(), new Class<?>[] {api}, handler));
  }

  private synchronized Optional<Target> begin(Predicate<String> nodes) {
    List<Target> serving = targets.stream().filter(target -> nodes.test(target.node())).toList();
    if (serving.isEmpty()) {
      return Optional.empty();
    }
    Target next = serving.get(Math.floorMod(turn++, serving.size()));
    next.openCalls().incrementAndGet();
    return Optional.of(next);
  }

  private static @Nullable Object call(Target target, Method called, Object @Nullable [] arguments)
      throws Throwable {
    Object result = null;
    try {
      result = sameMethod(target, called).invoke(target.application(), arguments);
      return result;
    } catch (InvocationTargetException thrown) {
      throw thrown.getTargetException();
    } finally {
      endOf(result).whenComplete((value, failure) -> target.openCalls().decrementAndGet());
    }
  }

  private static CompletionStage<?> endOf(@Nullable Object result) {
    if (result instanceof scala.concurrent.Future<?> future) {
      return FutureConverters.asJava(future);
    }
    return result instanceof CompletionStage<?> stage
        ? stage
        : CompletableFuture.completedStage(true);
  }

  private static Method sameMethod(Target target, Method called) {
    Class<?> type = target.application().getClass();
    try {
      Method same = type.getMethod(called.getName(), called.getParameterTypes());
      same.setAccessible(true);
      return same;
    } catch (NoSuchMethodException missing) {
      throw new IllegalArgumentException(
          ("%s on %s has no public method like %s: use its name and parameters, and only types that"
                  + " all releases share, such as String")
              .formatted(type.getName(), target.node(), called),
          missing);
    }
  }
}

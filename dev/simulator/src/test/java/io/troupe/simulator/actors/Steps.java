package io.troupe.simulator.actors;

import io.troupe.simulator.InvariantViolation;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/** Tests that lead real actors step by step. Each test method runs inside a new simulated world. */
@ExtendWith(Steps.InWorld.class)
@Steps.Given(nodes = 3)
abstract class Steps {
  /** Describes the world of a method or a class. It adds to that of the class or the superclass. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface Given {
    /** The number of nodes, or 0 to inherit it. */
    int nodes() default 0;

    String settings() default "";
  }

  /** Marks a test that runs its world itself, as it computes its settings or needs several runs. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface OwnWorld {}

  /** Runs a test in a new world, whose settings add to the {@link #settingsOfClass}. */
  abstract void run(int nodes, String settings, Runnable test);

  /** Fails as a simulation does, so that {@link PlantedBugsTest} can tell the invariant. */
  static void require(boolean holds, String invariant, String otherwise) {
    if (!holds) {
      throw new InvariantViolation(invariant, otherwise);
    }
  }

  final String settingsOfClass() {
    return givenByClasses().stream().map(it -> it.settings() + "\n").collect(Collectors.joining());
  }

  /** Superclasses come first. */
  private List<Given> givenByClasses() {
    List<Given> given = new ArrayList<>();
    for (Class<?> type = getClass(); type != null; type = type.getSuperclass()) {
      given.addAll(0, List.of(type.getAnnotationsByType(Given.class)));
    }
    return given;
  }

  private void runAsGiven(Method method, Runnable test) {
    Optional<Given> own = Optional.ofNullable(method.getAnnotation(Given.class));
    int nodes =
        Stream.concat(givenByClasses().stream(), own.stream())
            .mapToInt(Given::nodes)
            .reduce(0, (inherited, next) -> next == 0 ? inherited : next);
    run(nodes, own.map(Given::settings).orElse(""), test);
  }

  /** JUnit fails a test whose method is never called, so a world cannot skip its test. */
  static final class InWorld implements InvocationInterceptor {
    @Override
    public void interceptTestMethod(
        Invocation<Void> test, ReflectiveInvocationContext<Method> call, ExtensionContext context)
        throws Throwable {
      if (call.getExecutable().isAnnotationPresent(OwnWorld.class)) {
        test.proceed();
      } else {
        Steps steps = (Steps) context.getRequiredTestInstance();
        steps.runAsGiven(call.getExecutable(), () -> proceed(test));
      }
    }

    @Override
    public void interceptTestTemplateMethod(
        Invocation<Void> test, ReflectiveInvocationContext<Method> call, ExtensionContext context)
        throws Throwable {
      interceptTestMethod(test, call, context);
    }

    private static void proceed(Invocation<Void> test) {
      try {
        test.proceed();
      } catch (RuntimeException | Error unchecked) {
        throw unchecked;
      } catch (Throwable checked) {
        throw new AssertionError(checked);
      }
    }
  }
}

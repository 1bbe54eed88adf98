package io.troupe.persistence.internal.tracing;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the copy of OpenTelemetry's API that its Java agent puts on the boot class path. So an
 * application needs no jar of that API; if it has one, the agent gives both the same contexts. A
 * call that fails loses a trace, and never a request. Thread-safe.
 */
final class OpenTelemetryAgent {
  private static final Logger LOG = LoggerFactory.getLogger(OpenTelemetryAgent.class);
  private static final String AGENT = "io.opentelemetry.javaagent.";
  private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

  private final Object root;
  private final Method current;
  private final Method makeCurrent;
  private final Method close;
  private final Method getPropagators;
  private final Method getTextMapPropagator;
  private final Method inject;
  private final Method extract;
  private final Object mapAccess;

  private interface Call {
    @Nullable Object make() throws ReflectiveOperationException;
  }

  private OpenTelemetryAgent() throws ReflectiveOperationException {
    Class<?> context = api("context.Context");
    Class<?> propagator = api("context.propagation.TextMapPropagator");
    Class<?> setter = api("context.propagation.TextMapSetter");
    Class<?> getter = api("context.propagation.TextMapGetter");
    this.root = context.getMethod("root").invoke(null);
    this.current = context.getMethod("current");
    this.makeCurrent = context.getMethod("makeCurrent");
    this.close = api("context.Scope").getMethod("close");
    this.getPropagators = api("api.GlobalOpenTelemetry").getMethod("getPropagators");
    this.getTextMapPropagator = getPropagators.getReturnType().getMethod("getTextMapPropagator");
    this.inject = propagator.getMethod("inject", context, Object.class, setter);
    this.extract = propagator.getMethod("extract", context, Object.class, getter);
    this.mapAccess =
        Proxy.newProxyInstance(
            ClassLoader.getPlatformClassLoader(),
            new Class<?>[] {setter, getter},
            OpenTelemetryAgent::accessMap);
  }

  /**
   * Returns the agent of this JVM; empty if there is none, or with a warning if it does not fit.
   */
  static Optional<OpenTelemetryAgent> find() {
    try {
      Class.forName(AGENT + "OpenTelemetryAgent", false, null);
    } catch (ClassNotFoundException noAgent) {
      return Optional.empty();
    }
    return attempt(OpenTelemetryAgent::new).map(OpenTelemetryAgent.class::cast);
  }

  private static Class<?> api(String name) throws ClassNotFoundException {
    return Class.forName(AGENT + "shaded.io.opentelemetry." + name, false, null);
  }

  /** Implements {@code TextMapSetter} and {@code TextMapGetter} for a map. */
  @SuppressWarnings("unchecked") // the first argument is the map that a propagator was given
  private static @Nullable Object accessMap(Object proxy, Method method, Object[] arguments)
      throws Throwable {
    return switch (method.getName()) {
      case "set" -> ((Map<Object, Object>) arguments[0]).put(arguments[1], arguments[2]);
      case "get" -> ((Map<?, ?>) arguments[0]).get(arguments[1]);
      case "keys" -> ((Map<?, ?>) arguments[0]).keySet();
      default -> InvocationHandler.invokeDefault(proxy, method, arguments);
    };
  }

  /** Returns the context of this thread, if it has one. */
  Optional<Object> current() {
    return attempt(() -> current.invoke(null)).filter(context -> !root.equals(context));
  }

  /** Gives this thread a context; with null, none. */
  Trace.Scope enter(@Nullable Object context) {
    Optional<Object> scope = attempt(() -> makeCurrent.invoke(context == null ? root : context));
    return () -> scope.ifPresent(open -> attempt(() -> close.invoke(open)));
  }

  /** Returns the headers that the agent's propagators make of a context. */
  Map<String, String> inject(Object context) {
    Map<String, String> headers = new HashMap<>();
    attempt(() -> inject.invoke(propagator(), context, headers, mapAccess));
    return headers;
  }

  /** Returns the context that they make of headers. */
  Optional<Object> extract(Map<String, String> headers) {
    return attempt(() -> extract.invoke(propagator(), root, headers, mapAccess));
  }

  private Object propagator() throws ReflectiveOperationException {
    return getTextMapPropagator.invoke(getPropagators.invoke(null));
  }

  private static Optional<Object> attempt(Call call) {
    try {
      return Optional.ofNullable(call.make());
    } catch (ReflectiveOperationException | RuntimeException | LinkageError failure) {
      if (!HAS_WARNED.getAndSet(true)) {
        LOG.warn(
            "a call of OpenTelemetry's agent has failed, so traces may not reach entities: check"
                + " otel.propagators, and use the version of the agent that Troupe's manual names",
            failure);
      }
      return Optional.empty();
    }
  }
}

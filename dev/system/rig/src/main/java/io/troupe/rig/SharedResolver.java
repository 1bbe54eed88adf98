package io.troupe.rig;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Fills {@link Shared} parameters. JUnit closes a loan after its test, and the pool at its end. */
final class SharedResolver implements ParameterResolver {

  private static final Namespace NAMESPACE = Namespace.create(SharedResolver.class);

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.isAnnotated(Shared.class);
  }

  @Override
  public Rig resolveParameter(ParameterContext parameter, ExtensionContext context) {
    int nodes = parameter.findAnnotation(Shared.class).orElseThrow().nodes();
    Pool pool =
        context
            .getRoot()
            .getStore(NAMESPACE)
            .computeIfAbsent(Pool.class, key -> new Pool(Pool.BREAK_EVEN), Pool.class);
    return context
        .getStore(NAMESPACE)
        .computeIfAbsent(nodes, pool::lend, Pool.Loan.class)
        .cluster();
  }
}

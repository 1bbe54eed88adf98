package io.troupe.management.internal.routes;

import io.troupe.management.internal.security.Operator;
import io.troupe.management.spi.Access;
import io.troupe.management.spi.Call;
import io.troupe.management.spi.Json;
import io.troupe.management.spi.Router;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Tells callers their name and role, so that the dashboard offers only what is allowed. */
public final class RoleRoute {
  record RoleView(@Nullable String name, @Nullable String role) {}

  private RoleRoute() {}

  public static void addTo(Router router) {
    // Answers `{name, role}` of the caller, both `null` without credentials; 401 for a wrong token.
    router.get(
        "/troupe/role",
        Access.OWN_ROLE,
        call -> CompletableFuture.completedStage(Json.ok(viewOf(call))));
  }

  private static RoleView viewOf(Call call) {
    return call.request()
        .getAttribute(Operator.KEY)
        .map(it -> new RoleView(it.name(), it.role().word()))
        .orElse(new RoleView(null, null));
  }
}

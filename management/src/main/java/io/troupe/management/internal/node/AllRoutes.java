package io.troupe.management.internal.node;

import io.troupe.management.internal.routes.Router;
import io.troupe.management.internal.routes.Store;
import org.apache.pekko.actor.typed.ActorSystem;

/** Lists the routes of a node. */
final class AllRoutes {
  private AllRoutes() {}

  /** Called once, while the ActorSystem loads its extensions: nothing here may start the store. */
  static Router of(ActorSystem<?> system, Store store) {
    Router router = new Router();
    return router;
  }
}

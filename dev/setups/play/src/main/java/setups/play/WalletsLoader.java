package setups.play;

import java.util.List;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.Cluster;
import play.Application;
import play.ApplicationLoader;
import play.mvc.EssentialFilter;
import play.mvc.Http;
import play.mvc.Results;
import play.routing.Router;
import play.routing.RoutingDslComponentsFromContext;
import setups.Service;

/** The Play application: one node in Play's ActorSystem, and a route that checks it. */
public final class WalletsLoader implements ApplicationLoader {
  @Override
  public Application load(Context context) {
    return new Components(context).application();
  }

  private static final class Components extends RoutingDslComponentsFromContext {
    private final Service service;

    Components(Context context) {
      super(context);
      Cluster cluster = Cluster.get(actorSystem());
      cluster.join(cluster.selfAddress());
      service = new Service(Adapter.toTyped(actorSystem()));
    }

    @Override
    public Router router() {
      return routingDsl()
          .GET("/rounds/:round")
          .routingTo(
              (Http.Request request, String round) -> {
                service.check(Integer.parseInt(round));
                return Results.ok("served by " + Service.class.getClassLoader().getName() + "\n");
              })
          .build();
    }

    @Override
    public List<EssentialFilter> httpFilters() {
      return List.of();
    }
  }
}

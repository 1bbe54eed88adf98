package io.troupe.management.internal.node;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.troupe.management.internal.dashboard.Dashboard;
import io.troupe.management.internal.doctor.Doctor;
import io.troupe.management.internal.jobs.Jobs;
import io.troupe.management.internal.metrics.MetricsRoute;
import io.troupe.management.internal.metrics.NodeMeters;
import io.troupe.management.internal.routes.AuditRoute;
import io.troupe.management.internal.routes.CopyRoutes;
import io.troupe.management.internal.routes.DataReads;
import io.troupe.management.internal.routes.DataRoutes;
import io.troupe.management.internal.routes.DeliveryRoutes;
import io.troupe.management.internal.routes.EntityReportRoutes;
import io.troupe.management.internal.routes.EntityReports;
import io.troupe.management.internal.routes.EntityRoutes;
import io.troupe.management.internal.routes.GroupRoutes;
import io.troupe.management.internal.routes.JobRoutes;
import io.troupe.management.internal.routes.MendRoutes;
import io.troupe.management.internal.routes.MigrationRoutes;
import io.troupe.management.internal.routes.NodeRoutes;
import io.troupe.management.internal.routes.PresentStates;
import io.troupe.management.internal.routes.ProjectionRoutes;
import io.troupe.management.internal.routes.RoleRoute;
import io.troupe.management.internal.routes.SearchRoutes;
import io.troupe.management.internal.routes.Store;
import io.troupe.management.internal.routes.ViewRoutes;
import io.troupe.management.internal.security.Locations;
import io.troupe.management.internal.security.PluginRules;
import io.troupe.management.spi.Router;
import io.troupe.sharding.spi.StoreMetrics;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Lists the routes of a node. The comment above each call of the router is that route's text in
 * docs/reference/routes.md.
 */
final class AllRoutes {
  private AllRoutes() {}

  /** Called once, while the ActorSystem loads its extensions: nothing here may start the store. */
  static Router of(ActorSystem<?> system, Store store, Locations locations) {
    Router router = new Router();
    Jobs jobs = new Jobs(() -> store.find().map(runs -> StoreMetrics.get(system).jobList()));
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    Dashboard dashboard = new Dashboard(system, registry);
    RoleRoute.addTo(router);
    new NodeRoutes(system, store, dashboard::problems).addTo(router);
    Doctor.get(system).addTo(router, store);
    new GroupRoutes(system, store).addTo(router);
    new JobRoutes(store, jobs).addTo(router);
    new MendRoutes(system, store, jobs, locations).addTo(router);
    new DataRoutes(store, jobs, locations).addTo(router);
    new CopyRoutes(store, jobs, new PluginRules(system.settings().config(), locations))
        .addTo(router);
    new MigrationRoutes(system, store, jobs).addTo(router);
    DataReads reads = new DataReads(system);
    PresentStates states = new PresentStates(system);
    new EntityRoutes(system, store, reads, states).addTo(router);
    EntityReports reports = new EntityReports(system);
    new EntityReportRoutes(system, store, reads, reports).addTo(router);
    new DeliveryRoutes(system, store, reads).addTo(router);
    new ProjectionRoutes(system, store).addTo(router);
    new ViewRoutes(system, store, reads, reports).addTo(router);
    new SearchRoutes(system, store, reads, reports).addTo(router);
    AuditRoute.addTo(router, system, store, reads);
    NodeMeters.start(
        system,
        registry,
        sample -> {
          states.listen();
          reports.listen();
          dashboard.onSample(sample);
        });
    MetricsRoute.addTo(router, registry);
    dashboard.addTo(router, store);
    return router;
  }
}

package io.troupe.sharding.internal.migration;

import io.troupe.sharding.Rehearsal;
import io.troupe.sharding.internal.base.pekko.StoreContract;
import io.troupe.sharding.internal.entity.Regions;
import io.troupe.sharding.internal.entity.daemon.DaemonProcess;
import io.troupe.sharding.internal.migration.rehearsal.RehearsalPlan;
import io.troupe.sharding.internal.migration.rehearsal.RehearsalRun;
import io.troupe.sharding.internal.migration.tables.Tables;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.proto.migration.MigrationVerification;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Compares the database with the store, by the behaviors that the application has registered on
 * this node. An application may register a type at any time, so a result names the types that it
 * lacked.
 */
record Verifier(ActorSystem<?> system) {
  /** Blocks, perhaps for hours. */
  MigrationVerification run(OldDatabase database, Job job, boolean databaseFollows)
      throws IOException {
    boolean copiesBytes = database.tables().obstacle(Tables.Use.READING).isEmpty();
    var types = types();
    RehearsalRun run =
        new RehearsalRun(
            system,
            RehearsalPlan.ofAll(database.plugins(), types),
            database::pluginsOf,
            job,
            databaseFollows,
            copiesBytes);
    Rehearsal.Result result = run.run();
    MigrationVerification.Builder found =
        MigrationVerification.newBuilder()
            .setSame(result.same())
            .setDifferent(result.different())
            .setBehind(result.behind())
            .setFailed(result.failed())
            .addAllUnknownTypes(run.unknownTypes())
            .addAllWarnings(result.warnings().stream().map(OldDatabase::withUsersIds).toList());
    result.findings().forEach((id, text) -> found.putFindings(id, OldDatabase.withUsersIds(text)));
    if (!types.isEmpty() && !run.unknownTypes().isEmpty()) {
      found.addWarnings(
          "The application has not called init for these types on the node that verifies, so no"
              + " behavior has recovered their ids: "
              + String.join(", ", run.unknownTypes()));
    }
    return found.build();
  }

  /** Returns whether the node has got an entity type that a verification has lacked. */
  boolean isOutdated(MigrationVerification found) {
    return found.getUnknownTypesCount() > 0
        && !Collections.disjoint(found.getUnknownTypesList(), types().keySet());
  }

  /** Returns the entity types, with their behaviors if a trial can recover those. */
  private Map<String, Optional<Function<String, Behavior<?>>>> types() {
    Map<String, Optional<Function<String, Behavior<?>>>> types = new HashMap<>();
    boolean fits = StoreContract.DURABLE_EFFECTS.fits(system.classicSystem());
    Regions.ifStarted(system)
        .ifPresent(regions ->
            regions.typeNames().stream()
                .filter(type -> !type.startsWith(DaemonProcess.typeOf("")))
                .forEach(type -> types.put(type, regions.behaviorsOf(type).filter(_ -> fits))));
    return types;
  }
}

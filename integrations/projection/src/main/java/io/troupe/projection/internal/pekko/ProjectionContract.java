package io.troupe.projection.internal.pekko;

import io.troupe.actors.TroupeConfigurationException;
import io.troupe.persistence.internal.pekko.PekkoFeature;
import io.troupe.persistence.internal.pekko.PekkoVersion;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.projection.ProjectionId;

/** The internals that Troupe needs of Pekko Projections, which has versions of its own. */
public final class ProjectionContract {
  private static final PekkoFeature PROJECTIONS =
      new PekkoFeature(
          "projections",
          ProjectionContract.class,
          "Attempt ClaimedSource Feeds Futures HandlerActor JavaGroups KeyedEnvelopes LastHandled"
              + " LazyHandler Plan Running StoredProjection UsersCode WholeEvents",
          system -> ProjectionContract.PROJECTIONS.requireLinks());

  private ProjectionContract() {}

  /** Refuses projections unless all fits. {@link Feeds} checks each source when it is given. */
  public static void check(ActorSystem<?> system) {
    PekkoVersion.refusalOf("Pekko Projections", ProjectionId.class)
        .ifPresent(why -> {
          throw new TroupeConfigurationException(why);
        });
    PROJECTIONS.require(
        system.classicSystem(),
        why -> new TroupeConfigurationException(why + ", with Pekko Projections 1.0 or 1.1"));
  }
}

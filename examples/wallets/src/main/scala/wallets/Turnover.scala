package wallets

import io.troupe.projection.scaladsl.ReplicatedProjection
import io.troupe.projection.{EventKeys, ProjectionWorkers, SliceRange}
import io.troupe.sharding.plugin.ReplicatedReadJournal
import io.troupe.sharding.{DurableEffects, ReplicatedSharding}
import org.apache.pekko.Done
import org.apache.pekko.actor.typed.ActorSystem
import org.apache.pekko.cluster.sharding.typed.scaladsl.Entity
import org.apache.pekko.persistence.query.typed.EventEnvelope
import org.apache.pekko.projection.eventsourced.scaladsl.EventSourcedProvider
import org.apache.pekko.projection.scaladsl.Handler
import org.apache.pekko.util.Timeout

import scala.concurrent.Future
import scala.concurrent.duration._

/** Starts, on one node, a projection that adds up the transfers of all wallets. */
final class Turnover(system: ActorSystem[?]) {
  private implicit val timeout: Timeout = 1.minute

  private val sharding = ReplicatedSharding.get(system)
  sharding.init(
    Entity(Total.TypeKey)(context => Total(context.entityId)),
    DurableEffects.none(Total.TypeKey)
  )

  ProjectionWorkers.get(system).initBySlices("turnover", 2, projection(_))

  private def projection(range: SliceRange) = ReplicatedProjection.atLeastOnce(
    range.id,
    EventSourcedProvider.eventsBySlices[Wallet.Event](
      system, ReplicatedReadJournal.IDENTIFIER, Wallet.TypeKey.name, range.min, range.max),
    () => Handler(count)
  )

  private def count(envelope: EventEnvelope[Wallet.Event]): Future[Done] = envelope.event match {
    case Wallet.Sent(_, cents) =>
      val key = EventKeys.of("turnover", envelope)
      sharding.entityRefOnce(Total.TypeKey, "turnover", key).ask(Total.Add(cents, _))
    case _ => Future.successful(Done)
  }

  /** Returns the sum of the transfers that the projection has read. */
  def cents(): Future[Long] = sharding.entityRefFor(Total.TypeKey, "turnover").ask(Total.Get(_))
}

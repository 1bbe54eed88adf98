package wallets

import org.apache.pekko.Done
import org.apache.pekko.actor.typed.{ActorRef, Behavior}
import org.apache.pekko.cluster.sharding.typed.scaladsl.EntityTypeKey
import org.apache.pekko.persistence.typed.PersistenceId
import org.apache.pekko.persistence.typed.state.scaladsl.{DurableStateBehavior, Effect}

/** An entity whose durable state is a sum of cents. */
object Total {
  sealed trait Command extends CborSerializable
  final case class Add(cents: Long, replyTo: ActorRef[Done]) extends Command
  final case class Get(replyTo: ActorRef[Long]) extends Command

  val TypeKey: EntityTypeKey[Command] = EntityTypeKey("Total")

  def apply(id: String): Behavior[Command] =
    DurableStateBehavior.withEnforcedReplies[Command, Long](
      PersistenceId(TypeKey.name, id),
      0L,
      {
        case (sum, Add(cents, replyTo)) => Effect.persist(sum + cents).thenReply(replyTo)(_ => Done)
        case (sum, Get(replyTo))        => Effect.reply(replyTo)(sum)
      }
    )
}

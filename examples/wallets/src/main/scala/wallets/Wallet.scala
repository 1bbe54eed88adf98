package wallets

import io.troupe.sharding.{DurableEffects, View, ViewKey}
import org.apache.pekko.actor.typed.scaladsl.Behaviors
import org.apache.pekko.actor.typed.{ActorRef, Behavior}
import org.apache.pekko.cluster.sharding.typed.scaladsl.EntityTypeKey
import org.apache.pekko.pattern.StatusReply
import org.apache.pekko.persistence.typed.PersistenceId
import org.apache.pekko.persistence.typed.scaladsl.{Effect, EventSourcedBehavior, ReplyEffect}

/** An entity that holds money, and passes it to other wallets. */
object Wallet {
  sealed trait Command extends CborSerializable
  final case class PayIn(cents: Long, replyTo: ActorRef[StatusReply[Long]]) extends Command
  final case class Transfer(to: String, cents: Long, replyTo: ActorRef[StatusReply[Long]])
      extends Command
  final case class Receive(from: String, cents: Long) extends Command
  final case class GetBalance(replyTo: ActorRef[Long]) extends Command

  sealed trait Event extends CborSerializable
  final case class PaidIn(cents: Long) extends Event
  final case class Sent(to: String, cents: Long) extends Event
  final case class Received(from: String, cents: Long) extends Event

  final case class State(balance: Long) extends CborSerializable

  val TypeKey: EntityTypeKey[Command] = EntityTypeKey("Wallet")

  val ByBalance: View[Long] = View.of("wallets-by-balance", classOf[Long])

  val Effects: DurableEffects[Command, Event, State] = DurableEffects
    .ofEvents(TypeKey, classOf[Event], classOf[State])
    .on[Sent](classOf[Sent], (_, e, out) => out.send(TypeKey, e.to, Receive(out.entityId, e.cents)))
    .view[Long](ByBalance, (state, rows) => rows.put(ViewKey.of(state.balance), state.balance))

  def apply(id: String): Behavior[Command] = Behaviors.setup { context =>
    EventSourcedBehavior.withEnforcedReplies[Command, Event, State](
      PersistenceId(TypeKey.name, id),
      State(0),
      (state, command) => {
        context.log.debug("{} handles {}", id, command)
        onCommand(state, command)
      },
      onEvent
    )
  }

  private def onCommand(state: State, command: Command): ReplyEffect[Event, State] = command match {
    case PayIn(cents, replyTo) if cents <= 0 =>
      Effect.reply(replyTo)(StatusReply.error(s"cannot pay in $cents cents"))
    case PayIn(cents, replyTo) =>
      Effect.persist(PaidIn(cents)).thenReply(replyTo)(balance)
    case Transfer(_, cents, replyTo) if cents <= 0 || cents > state.balance =>
      Effect.reply(replyTo)(StatusReply.error(s"cannot transfer $cents of ${state.balance} cents"))
    case Transfer(to, cents, replyTo) =>
      Effect.persist(Sent(to, cents)).thenReply(replyTo)(balance)
    case Receive(from, cents) =>
      Effect.persist(Received(from, cents)).thenNoReply()
    case GetBalance(replyTo) =>
      Effect.reply(replyTo)(state.balance)
  }

  private def balance(state: State): StatusReply[Long] = StatusReply.success(state.balance)

  private def onEvent(state: State, event: Event): State = event match {
    case PaidIn(cents)      => State(state.balance + cents)
    case Sent(_, cents)     => State(state.balance - cents)
    case Received(_, cents) => State(state.balance + cents)
  }
}

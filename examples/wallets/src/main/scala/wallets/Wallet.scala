package wallets

import io.troupe.sharding.{DurableCall, DurableEffects, View, ViewKey}
import org.apache.pekko.actor.typed.scaladsl.Behaviors
import org.apache.pekko.actor.typed.{ActorRef, Behavior}
import org.apache.pekko.cluster.sharding.typed.scaladsl.EntityTypeKey
import org.apache.pekko.pattern.StatusReply
import org.apache.pekko.persistence.typed.PersistenceId
import org.apache.pekko.persistence.typed.scaladsl.{Effect, EventSourcedBehavior, ReplyEffect}

/** An entity that holds money, and passes it to other wallets and to a bank. */
object Wallet {
  sealed trait Command extends CborSerializable
  final case class PayIn(cents: Long, replyTo: ActorRef[StatusReply[Long]]) extends Command
  final case class Transfer(to: String, cents: Long, replyTo: ActorRef[StatusReply[Long]])
      extends Command
  final case class Receive(from: String, cents: Long) extends Command
  final case class PayOut(iban: String, cents: Long, replyTo: ActorRef[StatusReply[Long]])
      extends Command
  final case class Settle(iban: String, refund: Long) extends Command
  final case class GetBalance(replyTo: ActorRef[Long]) extends Command

  sealed trait Event extends CborSerializable
  final case class PaidIn(cents: Long) extends Event
  final case class Sent(to: String, cents: Long) extends Event
  final case class Received(from: String, cents: Long) extends Event
  final case class PaidOut(iban: String, cents: Long) extends Event
  final case class Settled(iban: String, refund: Long) extends Event

  final case class Remittance(iban: String, cents: Long) extends CborSerializable

  final case class State(balance: Long) extends CborSerializable

  val TypeKey: EntityTypeKey[Command] = EntityTypeKey("Wallet")

  val Remit: DurableCall[Remittance, Unit] =
    DurableCall.of("remit", classOf[Remittance], classOf[Unit])

  val ByBalance: View[Long] = View.of("wallets-by-balance", classOf[Long])

  val Effects: DurableEffects[Command, Event, State] = DurableEffects
    .ofEvents(TypeKey, classOf[Event], classOf[State])
    .on[Sent](classOf[Sent], (_, e, out) => out.send(TypeKey, e.to, Receive(out.entityId, e.cents)))
    .view[Long](ByBalance, (state, rows) => rows.put(ViewKey.of(state.balance), state.balance))
    .on[PaidOut](classOf[PaidOut], (_, e, out) => out.call(Remit, Remittance(e.iban, e.cents)))
    .onResult[Remittance, Unit](
      Remit,
      (remittance, _) => Settle(remittance.iban, refund = 0),
      (remittance, _) => Settle(remittance.iban, refund = remittance.cents)
    )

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
    case PayOut(_, cents, replyTo) if cents <= 0 || cents > state.balance =>
      Effect.reply(replyTo)(StatusReply.error(s"cannot pay out $cents of ${state.balance} cents"))
    case PayOut(iban, cents, replyTo) =>
      Effect.persist(PaidOut(iban, cents)).thenReply(replyTo)(balance)
    case Settle(iban, refund) =>
      Effect.persist(Settled(iban, refund)).thenNoReply()
    case GetBalance(replyTo) =>
      Effect.reply(replyTo)(state.balance)
  }

  private def balance(state: State): StatusReply[Long] = StatusReply.success(state.balance)

  private def onEvent(state: State, event: Event): State = event match {
    case PaidIn(cents)      => State(state.balance + cents)
    case Sent(_, cents)     => State(state.balance - cents)
    case Received(_, cents) => State(state.balance + cents)
    case PaidOut(_, cents)  => State(state.balance - cents)
    case Settled(_, refund) => State(state.balance + refund)
  }
}

package wallets

import io.troupe.sharding.CommandComparison.byFingerprint
import io.troupe.sharding.{CallPolicy, DurableCall, ReplicatedSharding, Views}
import org.apache.pekko.actor.typed.ActorSystem
import org.apache.pekko.cluster.sharding.typed.scaladsl.Entity
import org.apache.pekko.util.Timeout

import scala.concurrent.Future
import scala.concurrent.duration._
import scala.jdk.CollectionConverters._
import scala.jdk.FutureConverters._

/** Starts the wallets on one node, and has the calls that its routes would make. */
final class Wallets(system: ActorSystem[?]) {
  import system.executionContext

  private implicit val timeout: Timeout = 1.minute

  private val sharding = ReplicatedSharding.get(system)
  // It never gives up, so a failure means that the bank has not paid.
  sharding.serveFuture(Wallet.Remit, remit, CallPolicy.backoff(1.second, 10.minutes))
  sharding.init(Entity(Wallet.TypeKey)(context => Wallet(context.entityId)), Wallet.Effects)

  /** Returns the new balance. A repeat with the same key gets the first reply. */
  def payIn(key: String, id: String, cents: Long): Future[Long] =
    sharding
      .entityRefOnce(Wallet.TypeKey, id, key, byFingerprint(s"pay in $cents"))
      .askWithStatus(Wallet.PayIn(cents, _))

  /** Returns the sender's new balance. The receiver gets the money a moment later. */
  def transfer(key: String, from: String, to: String, cents: Long): Future[Long] =
    sharding
      .entityRefOnce(Wallet.TypeKey, from, key, byFingerprint(s"transfer $cents to $to"))
      .askWithStatus(Wallet.Transfer(to, cents, _))

  /** Returns the new balance. The money comes back if the bank refuses it. */
  def payOut(key: String, id: String, iban: String, cents: Long): Future[Long] =
    sharding
      .entityRefOnce(Wallet.TypeKey, id, key, byFingerprint(s"pay out $cents to $iban"))
      .askWithStatus(Wallet.PayOut(iban, cents, _))

  /** Stands in for a request to a bank, which would get the key. */
  private def remit(remittance: Wallet.Remittance, key: String): Future[Unit] =
    if (remittance.iban.startsWith("DE")) Future.unit
    else Future.failed(new DurableCall.FinalFailure("the bank knows no such account"))

  def balance(id: String): Future[Long] =
    sharding.entityRefFor(Wallet.TypeKey, id).ask(Wallet.GetBalance(_))

  def richest(count: Int): Future[List[(String, Long)]] =
    Views
      .get(system)
      .read(Wallet.ByBalance.all.descending.limit(count))
      .asScala
      .map(_.rows.asScala.toList.map(row => row.entityId -> row.value))
}

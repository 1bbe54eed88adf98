package wallets

import io.troupe.sharding.{KeyReusedException, ReplicatedSharding}
import io.troupe.sharding.plugin.ReplicatedReadJournal
import io.troupe.sharding.testkit.DurableEffectsTestKit
import io.troupe.testkit.multijvm.Waiting
import org.apache.pekko.actor.typed.ActorSystem
import org.apache.pekko.actor.typed.scaladsl.Behaviors
import org.apache.pekko.cluster.sharding.typed.scaladsl.Entity
import org.apache.pekko.persistence.query.PersistenceQuery
import org.apache.pekko.stream.Materializer
import org.junit.jupiter.api.Assertions.{assertEquals, assertThrows}
import org.junit.jupiter.api.{AfterEach, Test}

import scala.concurrent.duration._
import scala.concurrent.{Await, Future}
import scala.jdk.CollectionConverters._

class WalletsTest {
  private val system = ActorSystem[Nothing](Behaviors.empty, "test")
  private lazy val wallets = new Wallets(system)

  private def await[T](future: Future[T]): T = Await.result(future, 1.minute)

  @AfterEach
  def stop(): Unit = {
    system.terminate()
    await(system.whenTerminated)
  }

  @Test
  def a_repeated_transfer_counts_once_in_the_wallets_the_view_and_the_projection(): Unit = {
    val turnover = new Turnover(system)
    await(wallets.payIn("a", "anna", 100))

    assertEquals(70L, await(wallets.transfer("b", "anna", "ben", 30)))
    assertEquals(70L, await(wallets.transfer("b", "anna", "ben", 30)))
    assertEquals(45L, await(wallets.transfer("c", "anna", "ben", 25)))

    Waiting.untilAsserted(() => assertEquals(55L, await(wallets.balance("ben"))))
    assertEquals(List("ben" -> 55L, "anna" -> 45L), await(wallets.richest(10)))
    Waiting.untilAsserted(() => assertEquals(55L, await(turnover.cents())))
  }

  @Test
  def a_key_keeps_its_refusal_and_serves_no_other_command(): Unit = {
    def refusal() = await(wallets.transfer("a", "anna", "ben", 30).failed).getMessage
    assertEquals("cannot transfer 30 of 0 cents", refusal())
    await(wallets.payIn("b", "anna", 100))

    assertEquals("cannot transfer 30 of 0 cents", refusal())
    assertThrows(classOf[KeyReusedException], () => await(wallets.payIn("b", "anna", 5)))
  }

  @Test
  def a_payout_ends_with_the_answer_of_the_bank_and_comes_back_if_it_is_refused(): Unit = {
    await(wallets.payIn("a", "anna", 100))

    await(wallets.payOut("b", "anna", "DE02", 30))
    await(wallets.payOut("c", "anna", "XX99", 50))

    val settled = PersistenceQuery(system)
      .getReadJournalFor(classOf[ReplicatedReadJournal], ReplicatedReadJournal.IDENTIFIER)
      .eventsByPersistenceId("Wallet|anna", 0, Long.MaxValue)
      .asScala
      .map(_.event)
      .collect { case it: Wallet.Settled => it }
      .take(2)
      .runFold(Set.empty[Wallet.Settled])(_ + _)(Materializer(system))
    assertEquals(Set(Wallet.Settled("DE02", 0), Wallet.Settled("XX99", 50)), await(settled))
    Waiting.untilAsserted(() => assertEquals(70L, await(wallets.balance("anna"))))
  }

  @Test
  def a_type_without_effects_needs_no_conversion_either(): Unit = {
    val sharding = ReplicatedSharding.get(system)
    sharding.init(Entity(Total.TypeKey)(context => Total(context.entityId)))

    val sum = sharding.entityRefFor(Total.TypeKey, "new").ask[Long](Total.Get(_))(1.minute)
    assertEquals(0L, await(sum))
  }

  @Test
  def the_effects_run_without_a_store(): Unit = {
    val effects = DurableEffectsTestKit.create(system, Wallet.Effects, "anna")
    effects.persist(Wallet.State(70), Wallet.Sent("ben", 30))
    assertEquals(List(Wallet.Receive("anna", 30)), effects.takeSends(Wallet.TypeKey, "ben").asScala)
  }
}

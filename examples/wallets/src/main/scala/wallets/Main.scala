package wallets

import org.apache.pekko.actor.typed.ActorSystem
import org.apache.pekko.actor.typed.scaladsl.Behaviors

import scala.concurrent.duration._
import scala.concurrent.{Await, Future}

/** Repeats a transfer on one node, whose data is in a temporary directory. */
object Main {
  def main(args: Array[String]): Unit = {
    val system = ActorSystem[Nothing](Behaviors.empty, "wallets")
    try {
      val wallets = new Wallets(system)
      new Turnover(system)
      show("anna pays in 100", wallets.payIn("first", "anna", 100))
      show("anna sends ben 30", wallets.transfer("second", "anna", "ben", 30))
      show("the same request again", wallets.transfer("second", "anna", "ben", 30))
      show("the richest", wallets.richest(1))
    } finally {
      system.terminate()
      Await.ready(system.whenTerminated, 1.minute)
    }
  }

  private def show(step: String, reply: Future[Any]): Unit =
    println(s"$step: ${Await.result(reply, 1.minute)}")
}

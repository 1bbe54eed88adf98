package io.troupe.sharding.conformance;

import io.troupe.rig.samples.ScriptedActor;
import java.util.List;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.testkit.javadsl.TestKit;

/** Troupe's journal answers a persistent actor as Pekko's own in-memory journal does. */
class JournalTest extends Cases {
  private static final int HANDLERS_OF_COMMAND = 6;

  /** Tells its sender of each handler that runs. */
  private static void write(ScriptedActor actor, Object command) {
    if (command.equals("only defer")) {
      actor.deferAsync("only defer", event -> report(actor, event));
      return;
    }
    actor.persistAsync(command + " async", event -> report(actor, event));
    actor.deferAsync(command + " deferred", event -> report(actor, event));
    actor.persistAll(
        List.of(command + " first", command + " second"), event -> report(actor, event));
    actor.persist(command + " last", event -> report(actor, event));
    actor.defer(command + " done", event -> report(actor, event));
  }

  private static void report(ScriptedActor actor, String event) {
    actor.getSender().tell(event + " at " + actor.lastSequenceNr(), actor.getSelf());
  }

  @Case
  Object handlers_of_writes_and_deferred_ones_run_in_order_and_with_their_senders(Run run) {
    ActorSystem system = Adapter.toClassic(run.system());
    ActorRef writer =
        ((ExtendedActorSystem) system)
            .systemActorOf(
                ScriptedActor.props(run.typeName(), (actor, replayed) -> {}, JournalTest::write),
                run.typeName());
    List<TestKit> senders = List.of(new TestKit(system), new TestKit(system));
    writer.tell("a", senders.get(0).getRef());
    writer.tell("b", senders.get(1).getRef());
    writer.tell("only defer", senders.get(1).getRef());

    List<List<Object>> seen =
        List.of(
            senders.get(0).receiveN(HANDLERS_OF_COMMAND, Run.TIMEOUT),
            senders.get(1).receiveN(HANDLERS_OF_COMMAND + 1, Run.TIMEOUT));
    writer.tell(PoisonPill.getInstance(), ActorRef.noSender());
    return seen;
  }
}

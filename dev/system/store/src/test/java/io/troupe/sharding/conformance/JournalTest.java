package io.troupe.sharding.conformance;

import java.util.List;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.testkit.javadsl.TestKit;

/** Troupe's journal answers a persistent actor as Pekko's own in-memory journal does. */
class JournalTest extends Cases {
  private static final int HANDLERS_OF_COMMAND = 6;

  /** Tells its sender of each handler that runs. */
  private static final class Writer extends AbstractPersistentActor {
    private final String id;

    private Writer(String id) {
      this.id = id;
    }

    @Override
    public String persistenceId() {
      return id;
    }

    @Override
    public Receive createReceiveRecover() {
      return receiveBuilder().build();
    }

    @Override
    public Receive createReceive() {
      return receiveBuilder()
          .matchEquals("only defer", command -> deferAsync(command, this::report))
          .match(String.class, this::write)
          .build();
    }

    private void write(String command) {
      persistAsync(command + " async", this::report);
      deferAsync(command + " deferred", this::report);
      persistAll(List.of(command + " first", command + " second"), this::report);
      persist(command + " last", this::report);
      defer(command + " done", this::report);
    }

    private void report(String event) {
      getSender().tell(event + " at " + lastSequenceNr(), getSelf());
    }
  }

  @Case
  Object handlers_of_writes_and_deferred_ones_run_in_order_and_with_their_senders(Run run) {
    ActorSystem system = Adapter.toClassic(run.system());
    ActorRef writer =
        ((ExtendedActorSystem) system)
            .systemActorOf(
                Props.create(Writer.class, () -> new Writer(run.typeName())), run.typeName());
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

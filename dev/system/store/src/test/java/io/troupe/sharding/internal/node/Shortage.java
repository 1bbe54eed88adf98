package io.troupe.sharding.internal.node;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.cluster.health.Notes;
import io.troupe.testkit.multijvm.Waiting;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;

/** Has a node hear that it is short of room, as from its {@link DiskWatch}, until this ends. */
public final class Shortage {
  private static final Duration REPEAT = Duration.ofSeconds(1);

  private final Notes notes;
  private final NodeId self;
  private final Cancellable repeats;
  private String text = DiskWatch.SHORT;

  /** Returns when the node refuses writes. */
  public Shortage(ActorSystem<?> system) {
    this.notes = StoreNode.get(system).health().notes();
    this.self = StoreNode.get(system).run().self();
    this.repeats =
        system
            .scheduler()
            .scheduleWithFixedDelay(REPEAT, REPEAT, this::tell, system.executionContext());
    tellAndWait();
  }

  /** Returns when the node takes writes again. */
  public void end() {
    repeats.cancel();
    synchronized (this) {
      text = DiskWatch.ENOUGH;
    }
    tellAndWait();
  }

  private synchronized void tell() {
    notes.send(self, DiskWatch.TOPIC, text);
  }

  /** Notes keep their order. */
  private void tellAndWait() {
    CompletableFuture<String> heard = new CompletableFuture<>();
    notes.listen("next", (node, next) -> heard.complete(next));
    tell();
    notes.send(self, "next", "");
    Waiting.get(heard);
  }
}

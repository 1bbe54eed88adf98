package io.troupe.simulator.actors;

import io.troupe.actors.Group;
import io.troupe.actors.Outcome;
import io.troupe.simulator.Coverage;
import io.troupe.simulator.Sometimes;
import io.troupe.simulator.group.ClientHistory;
import io.troupe.simulator.group.Registers;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Clients at all nodes: they write and read, wherever the leader is, and remember the outcomes. */
final class ActorClients {
  private final ActorSimulation world;
  private final RandomGenerator random;
  private final Coverage coverage;
  private final ClientHistory history = new ClientHistory();

  /** Requests without an outcome, and where they were made. */
  private final Map<String, ActorNode.Life<Group<String, String, String>>> waiting =
      new LinkedHashMap<>();

  private long lastId;
  private long longestWaitNanos;

  ActorClients(ActorSimulation world, RandomGenerator random) {
    this.world = world;
    this.random = random;
    this.coverage = world.coverage();
  }

  ClientHistory history() {
    return history;
  }

  /** Starts an operation about every {@code intervalNanos}, until {@code endNanos}. */
  void keepBusy(long intervalNanos, long endNanos) {
    world.keepDoing(random, 2 * intervalNanos, endNanos, this::operate);
  }

  private void operate() {
    ActorNode.Life<Group<String, String, String>> life = world.anyNode(random).life();
    boolean writes = random.nextInt(4) > 0;
    if (life != null && writes) {
      write(life, () -> {});
    } else if (life != null) {
      read(life);
    }
  }

  /** Writes at a node; {@code acknowledged} is called if that is certain. */
  void write(ActorNode.Life<Group<String, String, String>> life, Runnable acknowledged) {
    long id = ++lastId;
    history.asked(id, new Registers.Write(SwapMachine.keyOf(id), id));
    ask(
        life,
        "write " + id,
        life.part().write(String.valueOf(id)),
        outcome -> {
          switch (outcome) {
            case Outcome.Committed<String> committed -> {
              coverage.count(Sometimes.PROPOSAL_ACKNOWLEDGED);
              world.successes().add();
              history.answered(id, Long.parseLong(committed.reply()));
              acknowledged.run();
            }
            case Outcome.Rejected<String> _ -> {
              coverage.count(Sometimes.PROPOSAL_REFUSED);
              history.refused(id);
            }
            case Outcome.Unknown<String> _ -> coverage.count(Sometimes.PROPOSAL_OUTCOME_UNKNOWN);
          }
        });
  }

  private void read(ActorNode.Life<Group<String, String, String>> life) {
    long id = ++lastId;
    history.asked(id, new Registers.Read(SwapMachine.keyOf(id)));
    ask(
        life,
        "read " + id,
        life.part().read(String.valueOf(SwapMachine.keyOf(id))),
        outcome -> {
          if (outcome instanceof Outcome.Committed<String> committed) {
            coverage.count(Sometimes.READ_SERVED);
            history.answered(id, Long.parseLong(committed.reply()));
          } else {
            coverage.count(Sometimes.READ_REFUSED);
            history.refused(id);
          }
        });
  }

  private void ask(
      ActorNode.Life<Group<String, String, String>> life,
      String what,
      CompletionStage<Outcome<String>> request,
      Consumer<Outcome<String>> answered) {
    waiting.put(what, life);
    long askedNanos = world.time().nowNanos();
    request.thenAccept(outcome -> {
      waiting.remove(what);
      if (!life.isOver()) {
        longestWaitNanos = Math.max(longestWaitNanos, world.time().nowNanos() - askedNanos);
        world.trace().record("client", what, outcome);
        answered.accept(outcome);
      }
    });
  }

  /** Returns how long the longest request took so far, whatever its outcome. */
  long longestWaitNanos() {
    return longestWaitNanos;
  }

  /** Returns the requests that have no outcome yet, at nodes whose process has not ended. */
  List<String> waiting() {
    return waiting.entrySet().stream()
        .filter(request -> !request.getValue().isOver())
        .map(Map.Entry::getKey)
        .toList();
  }
}

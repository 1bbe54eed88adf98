package io.troupe.simulator.group;

import io.troupe.simulator.Coverage;
import io.troupe.simulator.InvariantViolation;
import io.troupe.testkit.linearizability.Bounds;
import io.troupe.testkit.linearizability.History;
import io.troupe.testkit.linearizability.HistoryRecorder;
import io.troupe.testkit.linearizability.LinearizabilityChecker;
import io.troupe.testkit.linearizability.Verdict;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Records what the clients of a run asked for and were told. At the end of the run it must be
 * linearizable (L1), whatever the replicas and the other checks believe.
 */
public final class ClientHistory {
  /** The number of states decides, which is the same in every run. The time only ends a hang. */
  private static final Bounds BOUNDS = new Bounds(Duration.ofMinutes(2), 200_000);

  private record Call(long number, Registers.Input input) {}

  private final HistoryRecorder<Registers.Input, Long> recorder = new HistoryRecorder<>();
  private final Map<Long, Call> calls = new HashMap<>();

  /** A client asks for {@code input}. Each {@code id} is used once. */
  public void asked(long id, Registers.Input input) {
    calls.put(id, new Call(recorder.invoke(id, input), input));
  }

  /** Returns what was asked for under {@code id}. */
  public Registers.Input input(long id) {
    return call(id).input;
  }

  /** The operation took effect and found {@code before}. */
  public void answered(long id, long before) {
    recorder.returned(call(id).number, before);
  }

  /** The operation certainly never happens. */
  public void refused(long id) {
    recorder.failed(call(id).number);
  }

  private Call call(long id) {
    Call call = calls.get(id);
    if (call == null) {
      throw new IllegalStateException("operation " + id + " was never asked for");
    }
    return call;
  }

  /**
   * Checks the history, and counts its operations and whether the bounds sufficed to decide.
   *
   * @throws InvariantViolation if it is not linearizable
   */
  public void check(Coverage coverage) {
    History<Registers.Input, Long> history = recorder.history();
    Verdict<Registers.Input, Long> verdict =
        LinearizabilityChecker.check(new Registers(), history, BOUNDS);
    if (verdict instanceof Verdict.NotLinearizable<Registers.Input, Long> wrong) {
      throw new InvariantViolation("L1", wrong.toString());
    }
    coverage.count("OPERATION_CHECKED", history.size());
    coverage.count(
        verdict instanceof Verdict.Linearizable ? "HISTORY_DECIDED" : "HISTORY_UNDECIDED", 1);
  }
}

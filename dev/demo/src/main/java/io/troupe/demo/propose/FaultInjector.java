package io.troupe.demo.propose;

import io.troupe.demo.recording.RecordedEvent.FaultKind;
import io.troupe.protocols.NodeId;
import io.troupe.simulator.actors.Stage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the faults of a run happen, once: a node crashes for good; the network splits, and heals
 * after a while.
 */
final class FaultInjector {
  private static final Duration UNTIL_FAULTS = Duration.ofMillis(1);
  private static final Duration UNTIL_HEALED = Duration.ofSeconds(2);

  private final RunSettings settings;
  private final Stage stage;
  private final EventRecorder recorder;
  private final Supplier<Optional<NodeId>> acting;
  private final Map<NodeId, Long> crashedNanos = new TreeMap<>();
  private boolean triggered;
  private boolean crashIsOver;
  private boolean split;
  private long healedNanos;

  /**
   * @param acting returns the node that acts for all at the moment: the leader, or the proposer
   */
  FaultInjector(
      RunSettings settings,
      Stage stage,
      EventRecorder recorder,
      Supplier<Optional<NodeId>> acting) {
    this.settings = settings;
    this.stage = stage;
    this.recorder = recorder;
    this.acting = acting;
  }

  /** Lets the faults happen in a moment. Later calls do nothing. */
  void trigger() {
    if (!triggered) {
      triggered = true;
      stage.after(UNTIL_FAULTS, this::injectAll);
    }
  }

  private void injectAll() {
    Optional<NodeId> victim = nextToCrash();
    crashIsOver = true;
    victim.ifPresent(this::crash);
    if (!settings.faults().sides().isEmpty()) {
      split(settings.faults().sides());
    }
  }

  private void crash(NodeId node) {
    stage.crash(node);
    crashedNanos.put(node, stage.nowNanos());
    recorder.fault(FaultKind.CRASH, List.of(node.value()), node + " crashes");
  }

  private void split(List<Set<NodeId>> sides) {
    split = true;
    stage.split(sides);
    String shown =
        sides.stream()
            .map(side -> side.stream().map(NodeId::value).sorted().collect(Collectors.joining(" ")))
            .collect(Collectors.joining(" | "));
    recorder.fault(FaultKind.SPLIT, List.of(), "the network splits: " + shown);
    stage.after(UNTIL_HEALED, this::heal);
  }

  private void heal() {
    stage.heal();
    recorder.fault(FaultKind.HEAL, List.of(), "the network is whole again");
    split = false;
    healedNanos = stage.nowNanos();
  }

  boolean isSplit() {
    return split;
  }

  /** Returns when the network last healed, by the stage's clock; 0 if it never did. */
  long healedNanos() {
    return healedNanos;
  }

  /** Returns the nodes that have not crashed. */
  Stream<NodeId> survivors() {
    return settings.nodes().stream().filter(node -> !crashedNanos.containsKey(node));
  }

  /** Returns the survivors in words, e.g. "all 4 nodes that are left". */
  String survivorsInWords() {
    long left = survivors().count();
    String nodes = left == 1 ? "the node" : "all " + left + " nodes";
    return nodes + (crashedNanos.isEmpty() ? "" : left == 1 ? " that is left" : " that are left");
  }

  /** Returns a sentence about the crash of a node; empty if it has not crashed. */
  Optional<String> crashOf(NodeId node) {
    return Optional.ofNullable(crashedNanos.get(node))
        .map(nanos -> "crashed at %.0f ms".formatted(nanos / 1e6));
  }

  /** Returns the nodes that a client may ask: not the one that will crash before it can answer. */
  List<NodeId> ableToAnswer() {
    Optional<NodeId> next = nextToCrash();
    List<NodeId> able = survivors().filter(node -> !next.equals(Optional.of(node))).toList();
    return able.isEmpty() ? settings.nodes() : able;
  }

  private Optional<NodeId> nextToCrash() {
    return crashIsOver
        ? Optional.empty()
        : settings.faults().crash().flatMap(victim -> victim.match(Optional::of, acting));
  }
}

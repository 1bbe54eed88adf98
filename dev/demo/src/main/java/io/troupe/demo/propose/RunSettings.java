package io.troupe.demo.propose;

import io.troupe.cli.console.Table;
import io.troupe.demo.recording.RecordedEvent;
import io.troupe.demo.recording.RecordedEvent.RoleLevel;
import io.troupe.demo.recording.Recording;
import io.troupe.protocols.NodeId;
import io.troupe.simulator.actors.Audience;
import io.troupe.simulator.actors.Faults;
import io.troupe.simulator.actors.Stage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Says what to run.
 *
 * @param command the command line that runs the same again
 * @param values what clients propose
 * @param seed decides everything that is left to chance
 */
public record RunSettings(
    String command, List<NodeId> nodes, List<String> values, long seed, Faults faults) {
  public RunSettings {
    nodes = List.copyOf(nodes);
    values = List.copyOf(values);
  }

  /** Starts the nodes. */
  Stage start(Audience recorder) {
    return new Stage(nodes, seed, faults.lossPercent(), recorder);
  }

  /**
   * Returns the recording of a run.
   *
   * @param hint what a reader must know about this protocol
   */
  Recording recording(
      String title,
      String hint,
      Map<RoleLevel, String> roles,
      List<RecordedEvent> events,
      List<Table> results,
      boolean good,
      String verdict) {
    List<String> participants = new ArrayList<>(List.of(EventRecorder.CLIENT));
    nodes.forEach(node -> participants.add(node.value()));
    return new Recording(
        title,
        command,
        "Real nodes in one thread; clock, network and journals are simulated. "
            + hint
            + "Seed "
            + seed
            + " gives the same run again.",
        participants,
        roles,
        events,
        results,
        good,
        verdict);
  }
}

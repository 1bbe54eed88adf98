package io.troupe.demo.recording;

import io.troupe.cli.console.Table;
import io.troupe.demo.recording.RecordedEvent.RoleLevel;
import java.util.List;
import java.util.Map;

/**
 * A run of a protocol from beginning to end.
 *
 * @param command the command that gives the same recording again
 * @param conditions what a reader must know before: what runs, and under which conditions
 * @param participants all who send or receive, in the order in which they are shown; first a client
 * @param roles the protocol's name for what a node does on each level
 * @param events in the order of time
 * @param results tables of the state at the end
 * @param good whether the run ended as the user wanted
 * @param verdict the same in a sentence
 */
public record Recording(
    String title,
    String command,
    String conditions,
    List<String> participants,
    Map<RoleLevel, String> roles,
    List<RecordedEvent> events,
    List<Table> results,
    boolean good,
    String verdict) {
  public Recording {
    participants = List.copyOf(participants);
    roles = Map.copyOf(roles);
    events = List.copyOf(events);
    results = List.copyOf(results);
  }
}

package io.troupe.sharding.conformance;

import io.troupe.rig.samples.EventScript;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.persistence.typed.PersistenceId;

/** Persists each command, and then notes it with the number of its events. Notes "stopped", too. */
final class Recorder {

  private Recorder() {}

  static Behavior<Object> create(Run run, Observations seen) {
    return script(seen).storedAs(idIn(run));
  }

  static EventScript<Object, String, Integer> script(Observations seen) {
    return EventScript.<Object, String, Integer>from(0)
        .onCommand((effect, count, command) ->
            effect.persist(command.toString()).thenRun(after -> seen.add(command + " " + after)))
        .onEvent((count, event) -> count + 1)
        .onSignal(PostStop.class, (count, stop) -> seen.add("stopped"));
  }

  static PersistenceId idIn(Run run) {
    return PersistenceId.of(run.typeName(), "a");
  }
}

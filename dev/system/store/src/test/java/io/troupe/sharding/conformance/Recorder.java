package io.troupe.sharding.conformance;

import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/** Persists each command, and then notes it with the number of its events. Notes "stopped", too. */
class Recorder extends EventSourcedBehavior<Object, String, Integer> {
  private final Observations seen;

  Recorder(Run run, Observations seen) {
    super(PersistenceId.of(run.typeName(), "a"));
    this.seen = seen;
  }

  @Override
  public Integer emptyState() {
    return 0;
  }

  @Override
  public CommandHandler<Object, String, Integer> commandHandler() {
    return (count, command) ->
        Effect().persist(command.toString()).thenRun(after -> seen.add(command + " " + after));
  }

  @Override
  public EventHandler<Integer, String> eventHandler() {
    return (count, event) -> count + 1;
  }

  @Override
  public SignalHandler<Integer> signalHandler() {
    return newSignalHandlerBuilder()
        .onSignal(PostStop.instance(), count -> seen.add("stopped"))
        .build();
  }
}

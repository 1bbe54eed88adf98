package io.troupe.simulator.actors;

import java.util.List;

/** The chapter of plain messages, each of which is a number. */
class Notes implements Chapter {
  private final Ledgers ledgers;

  Notes(StoreSimulation world) {
    this.ledgers = world.ledgers();
  }

  @Override
  public String name() {
    return "note";
  }

  @Override
  public boolean takes(Object command) {
    return command instanceof Long;
  }

  @Override
  public Whim begins(String id, List<String> lines, Object note) {
    return ledgers.drawWhim(1, 3);
  }

  @Override
  public Decision decide(String id, List<String> lines, Object note) {
    ledgers.noteArrives(id, note);
    return new Decision(note.toString(), "", false);
  }
}

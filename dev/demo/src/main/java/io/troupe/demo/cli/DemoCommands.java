package io.troupe.demo.cli;

import io.troupe.app.cli.ExtraCommands;
import java.util.List;

/** Adds the trials and the pictures of protocols to {@code ./troupe}. */
public final class DemoCommands implements ExtraCommands {
  @Override
  public String heading() {
    return "See failures and protocols at work";
  }

  @Override
  public List<Class<?>> commands() {
    return List.of(
        DemoCommand.class,
        TortureCommand.class,
        RingCommand.class,
        PaxosCommand.class,
        RaftCommand.class);
  }

  @Override
  public List<String> examples() {
    return List.of(
        "  ./troupe demo                       see a node die and its accounts go on, in a minute",
        "  ./troupe raft propose x y           watch a group agree, message by message",
        "  ./troupe ring a b c d --join e      see what moves when a node joins");
  }
}

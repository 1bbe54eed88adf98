package io.troupe.sharding.internal.shard.machine;

import static io.troupe.sharding.internal.shard.machine.Commands.claim;
import static io.troupe.sharding.internal.shard.machine.Commands.deleteEvents;
import static io.troupe.sharding.internal.shard.machine.Commands.deleteSnapshots;
import static io.troupe.sharding.internal.shard.machine.Commands.deleteState;
import static io.troupe.sharding.internal.shard.machine.Commands.inPieces;
import static io.troupe.sharding.internal.shard.machine.Commands.passOffset;
import static io.troupe.sharding.internal.shard.machine.Commands.putState;
import static io.troupe.sharding.internal.shard.machine.Commands.remember;
import static io.troupe.sharding.internal.shard.machine.Commands.saveSnapshot;

import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.shard.machine.Commands.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Commands of all kinds on a few persistence ids: mostly such as are carried out, some that are
 * refused, some repeated, some in pieces that get lost.
 */
public final class RandomCommands {
  private static final int IDS = 5;
  private static final String[] TAGS = {"red", "blue"};

  private final Random random;
  private final OneShard shard;
  private int uploads;

  /**
   * @param shard to which the commands are given, as most follow from its state
   */
  public RandomCommands(long seed, OneShard shard) {
    this.random = new Random(seed);
    this.shard = shard;
  }

  public List<Command> next() {
    Command command = one();
    List<Command> commands =
        random.nextInt(10) > 0
            ? new ArrayList<>(List.of(command))
            : inPieces("upload " + ++uploads, command, 1 + random.nextInt(200));
    if (random.nextInt(10) == 0) {
      commands.add(commands.get(random.nextInt(commands.size())));
    }
    if (random.nextInt(20) == 0) {
      commands.remove(random.nextInt(commands.size()));
    }
    return commands;
  }

  private Command one() {
    String id = "id " + random.nextInt(IDS);
    long newest = shard.newest(id, 0).getDone().getNewest();
    return switch (random.nextInt(13)) {
      case 0, 1 -> claim(id, random.nextLong(), random.nextInt(2));
      case 2 -> deleteEvents(id, newest - random.nextInt(100));
      case 3 -> saveSnapshot(id, newest, random.nextInt(3), "x".repeat(random.nextInt(999)));
      case 4 -> deleteSnapshots(id, newest - random.nextInt(100));
      case 5 -> putState(id, random.nextInt(3), random.nextLong(), "state");
      case 6 -> deleteState(id, 0, random.nextLong());
      case 7 -> passOffset(random.nextLong() >>> 10);
      case 8 -> remember("type " + random.nextInt(2), random.nextInt(3) == 0, id);
      default -> append(id, newest + (random.nextInt(10) == 0 ? 2 : 1));
    };
  }

  private Command append(String id, long from) {
    int writer = random.nextInt(3);
    return new Writer("writer " + writer, writer % 2)
        .append(id, from, from + random.nextInt(50), random.nextBoolean() ? TAGS : new String[0]);
  }
}

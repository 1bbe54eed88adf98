package io.troupe.simulator.actors;

import io.troupe.simulator.actors.GroupWorld.Further;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Tests in a {@link GroupWorld}. The settings are the group's, and nodes from n4 on are spares. */
abstract class GroupSteps extends Steps {
  GroupWorld world;

  Optional<Appendable> traceSink() {
    return Optional.empty();
  }

  @Override
  final void run(int nodes, String settings, Runnable test) {
    run(Collections.nCopies(nodes - GroupWorld.VOTERS, Further.SPARE), settings, test);
  }

  final void run(List<Further> further, String settings, Runnable test) {
    world = new GroupWorld(further, settingsOfClass() + settings, traceSink(), test);
    world.run();
  }
}

package io.troupe.bench.group;

import io.troupe.bench.jgroups.JGroupsRaftGroup;
import io.troupe.bench.sofajraft.SofaJRaftGroup;
import io.troupe.bench.troupe.ManyGroups;
import io.troupe.bench.troupe.TroupeGroup;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Every system that can be measured, by name: the one place to add one. */
final class Systems {

  private record Starters(ReplicatedSystem.Starter one, ReplicatedGroups.GroupsStarter many) {}

  private static final Map<String, Starters> STARTERS =
      new TreeMap<>(
          Map.of(
              JGroupsRaftGroup.NAME,
                  new Starters(JGroupsRaftGroup::start, JGroupsRaftGroup::startMany),
              SofaJRaftGroup.NAME, new Starters(SofaJRaftGroup::start, SofaJRaftGroup::startMany),
              TroupeGroup.NAME, new Starters(TroupeGroup::start, ManyGroups::new)));

  private Systems() {}

  static List<String> names() {
    return List.copyOf(STARTERS.keySet());
  }

  /**
   * @throws IllegalArgumentException if no system of this name is in this build
   */
  static ReplicatedSystem.Starter named(String name) {
    return find(name).one();
  }

  /** Does the same as {@link #named} for many groups. */
  static ReplicatedGroups.GroupsStarter groupsOf(String name) {
    return find(name).many();
  }

  private static Starters find(String name) {
    Starters starter = STARTERS.get(name);
    if (starter == null) {
      throw new IllegalArgumentException(
          "no system named '" + name + "' in this build; --systems takes " + names());
    }
    return starter;
  }
}

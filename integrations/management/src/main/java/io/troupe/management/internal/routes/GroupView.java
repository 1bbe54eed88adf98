package io.troupe.management.internal.routes;

import io.troupe.actors.GroupStatus;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The state of a group, as one node knows it.
 *
 * @param role follower, candidate or leader
 * @param leader null while none is known
 * @param voters who counts
 * @param next who shall count after the change under way; the same if there is none
 * @param fed the part of the state in per cent that each new member has got, if this node leads
 * @param stage settled; learning, while new members get the state; joint, for a moment then
 */
public record GroupView(
    String group,
    String node,
    String role,
    long term,
    @Nullable String leader,
    long commitIndex,
    long lastIndex,
    List<String> voters,
    List<String> next,
    Map<String, Integer> fed,
    String stage) {

  static GroupView of(GroupStatus status) {
    Members members = status.members();
    return new GroupView(
        status.group().value(),
        status.node().value(),
        status.role().name().toLowerCase(Locale.ROOT),
        status.term(),
        status.leader().map(NodeId::value).orElse(null),
        status.commitIndex(),
        status.lastIndex(),
        names(members.voters()),
        names(members.next()),
        status.fed().entrySet().stream()
            .collect(Collectors.toMap(it -> it.getKey().value(), Map.Entry::getValue)),
        members.stage().name().toLowerCase(Locale.ROOT));
  }

  static List<String> names(List<NodeId> nodes) {
    return nodes.stream().map(NodeId::value).toList();
  }
}

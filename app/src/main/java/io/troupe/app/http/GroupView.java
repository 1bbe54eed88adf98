package io.troupe.app.http;

import com.fasterxml.jackson.annotation.JsonProperty;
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
    @JsonProperty("group") String group,
    @JsonProperty("node") String node,
    @JsonProperty("role") String role,
    @JsonProperty("term") long term,
    @JsonProperty("leader") @Nullable String leader,
    @JsonProperty("commitIndex") long commitIndex,
    @JsonProperty("lastIndex") long lastIndex,
    @JsonProperty("voters") List<String> voters,
    @JsonProperty("next") List<String> next,
    @JsonProperty("fed") Map<String, Integer> fed,
    @JsonProperty("stage") String stage) {

  /** Returns why an even number of members is refused. */
  static String ofEvenNumber(int members) {
    return "%d members tolerate the loss of %d, no more than %d members do. Use an odd number, or add even=yes."
        .formatted(members, (members - 1) / 2, members - 1);
  }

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

  private static List<String> names(List<NodeId> nodes) {
    return nodes.stream().map(NodeId::value).toList();
  }
}

package io.troupe.demo.ring;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.RingMember;
import java.util.List;
import java.util.stream.Stream;

/** Numbers for the nodes of a question, from 0, so that each has one colour in all pictures. */
record NodeNumbers(List<NodeId> nodes) {
  /** Numbers the present nodes first, then those that join. */
  static NodeNumbers of(RingQuestion question) {
    return new NodeNumbers(
        Stream.concat(question.before().stream(), question.after().stream())
            .map(RingMember::node)
            .distinct()
            .toList());
  }

  int of(NodeId node) {
    return nodes.indexOf(node);
  }
}

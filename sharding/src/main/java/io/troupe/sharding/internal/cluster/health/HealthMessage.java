package io.troupe.sharding.internal.cluster.health;

import io.troupe.protocols.NodeId;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.pekko.actor.DeadLetterSuppression;

/** A message between the health actors of two nodes. Any of them may be lost. */
sealed interface HealthMessage extends DeadLetterSuppression {
  /** Identifies a question among those of all nodes. */
  record Origin(NodeId node, long run, long number) {}

  /**
   * Asks for a report, which is made after the stop is reserved.
   *
   * @param edition makes it a routine question: the number of the {@link Edition} that the asker
   *     has
   */
  record Question(Origin origin, Optional<NodeReport.Stop> reserve, OptionalLong edition)
      implements HealthMessage {
    Question(Origin origin, Optional<NodeReport.Stop> reserve) {
      this(origin, reserve, OptionalLong.empty());
    }
  }

  /**
   * A report, or one of its {@linkplain ReportParts parts}.
   *
   * @param otherReplicas the number of replicas in the other parts
   * @param edition answers a routine question. If the asker has it, the report has no replicas
   */
  record Answer(long number, NodeReport report, int otherReplicas, OptionalLong edition)
      implements HealthMessage {}

  /** Ends the reservation that a question has made. */
  record Release(Origin origin) implements HealthMessage {}

  /** A text for whoever listens to its topic on the other node. */
  record Note(NodeId sender, String topic, String text) implements HealthMessage {}
}

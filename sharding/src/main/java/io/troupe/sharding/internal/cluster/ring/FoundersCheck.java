package io.troupe.sharding.internal.cluster.ring;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.protocols.NodeId;
import java.util.List;
import org.apache.pekko.cluster.ConfigValidation;
import org.apache.pekko.cluster.Invalid;
import org.apache.pekko.cluster.JoinConfigCompatChecker;
import org.apache.pekko.cluster.Valid$;
import org.apache.pekko.japi.Util;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.collection.immutable.Seq;

/**
 * Keeps a node out of the Pekko Cluster if it names other founding nodes. These would found a
 * second store, and each entity would exist twice. Pekko makes it, as {@code reference.conf} names
 * it.
 */
public final class FoundersCheck extends JoinConfigCompatChecker {
  private static final Logger LOG = LoggerFactory.getLogger(FoundersCheck.class);

  @Override
  public Seq<String> requiredKeys() {
    return Util.immutableSingletonSeq(RingSettings.KEY);
  }

  /** A node that names none may be one that does not use Troupe yet. */
  @Override
  public ConfigValidation check(Config theirs, Config own) {
    try {
      return compare(RingSettings.namedFounders(theirs), RingSettings.namedFounders(own));
    } catch (TroupeConfigurationException | ConfigException malformed) {
      // An exception would end the member that checks.
      return new Invalid(Util.immutableSingletonSeq(String.valueOf(malformed.getMessage())));
    }
  }

  private static ConfigValidation compare(List<NodeId> some, List<NodeId> others) {
    if (some.isEmpty() || others.isEmpty() || some.equals(others)) {
      return Valid$.MODULE$;
    }
    String why =
        "%s is %s on one node and %s on the other".formatted(RingSettings.KEY, others, some);
    LOG.error(
        "A node cannot join: {}. Every node must name the nodes that bootstrapped the cluster, also"
            + " if they have left. Correct that, and keep Pekko's enforce-on-join on. A node that"
            + " never was in this cluster also needs an empty data directory again",
        why);
    return new Invalid(Util.immutableSingletonSeq(why));
  }
}

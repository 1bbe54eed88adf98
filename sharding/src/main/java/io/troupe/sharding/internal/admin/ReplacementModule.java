package io.troupe.sharding.internal.admin;

import com.typesafe.config.Config;
import io.troupe.actors.spi.NodeModule;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.sharding.internal.node.StoreParts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;

/** Checks the setting of the {@link AutomaticReplacement}, and starts that with the store. */
public final class ReplacementModule implements NodeModule {
  @Override
  public List<String> check(Config config) {
    var _ = AutomaticReplacement.delayIn(config);
    return List.of();
  }

  @Override
  public void attach(ActorSystem<?> system, ReplicaHost host) {
    Optional<Duration> delay = AutomaticReplacement.delayIn(system.settings().config());
    StoreParts.add(
        system,
        AutomaticReplacement.class,
        store -> AutomaticReplacement.start(system, store, delay));
  }
}

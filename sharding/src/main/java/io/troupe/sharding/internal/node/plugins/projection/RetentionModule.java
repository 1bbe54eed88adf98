package io.troupe.sharding.internal.node.plugins.projection;

import com.typesafe.config.Config;
import io.troupe.actors.spi.NodeModule;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.StoreParts;
import io.troupe.sharding.ring.Finding;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;

/** Starts the {@link EventRetention} and the {@link KeyRetention} with the store. */
public final class RetentionModule implements NodeModule {
  @Override
  public List<String> check(Config config) {
    return List.of();
  }

  @Override
  public void attach(ActorSystem<?> system, ReplicaHost host) {
    StoreParts.add(system, EventRetention.class, store -> start(system, store));
  }

  private static EventRetention start(ActorSystem<?> system, StoreNode store) {
    Positions positions =
        new Positions(new ProjectionStates(store.shards(), store.run()), Steps.of(system));
    FirstWaiting waiting = new FirstWaiting(positions.steps());
    EventRetention events = new EventRetention(positions, waiting);
    KeyRetention keys = new KeyRetention(positions, waiting);
    store.maintenance().expireEventKeysBehind(keys::passedMillis);
    store.health().problems().add("the projections", () -> problems(events, keys));
    store.shards().open().thenAccept(events::start);
    return events;
  }

  private static List<Finding> problems(EventRetention events, KeyRetention keys) {
    return Stream.concat(events.holders().stream(), keys.holders().stream())
        .map(KnownWorker::holdsDisk)
        .distinct()
        .limit(3)
        .toList();
  }
}

package io.troupe.sharding.internal.node.plugins.query;

import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.node.plugins.journal.Plugins;
import io.troupe.sharding.internal.shard.client.PromiseRounds;
import io.troupe.sharding.internal.shard.client.Shard;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.scaladsl.Source$;

/** The Pekko extension that knows the live queries of one ActorSystem by topic. Thread-safe. */
final class LiveQueries implements Extension {
  private static final AbstractExtensionId<LiveQueries> ID =
      new AbstractExtensionId<>() {
        @Override
        public LiveQueries createExtension(ExtendedActorSystem system) {
          return new LiveQueries(Plugins.get(system));
        }
      };

  private final NodeRun run;
  private final PromiseRounds promises;
  private final AtomicLong started = new AtomicLong();
  private final Map<Shard, ChangeFeed> feeds = new ConcurrentHashMap<>();
  private final Map<Integer, Set<Subscription>> byTopic = new ConcurrentHashMap<>();

  private LiveQueries(Plugins plugins) {
    this.run = plugins.run();
    this.promises = plugins.shards().promises();
  }

  static LiveQueries get(ActorSystem system) {
    return ID.get(system);
  }

  /**
   * Returns a source that has a subscription for as long as it runs.
   *
   * @param after the offset after which the query begins; 0 if it does not read by offset
   */
  <T> Source<T, NotUsed> subscribed(
      List<Shard> shards,
      int[] topics,
      long after,
      Duration refreshInterval,
      Function<Subscription, Source<T, NotUsed>> source) {
    return Source$.MODULE$
        .fromMaterializer((materializer, attributes) -> {
          Subscription query =
              new Subscription(
                  started.incrementAndGet(), shards, this::feedOf, after, refreshInterval);
          open(query, topics);
          // Without an executor, a stage that comes from Scala would use the common pool.
          return source
              .apply(query)
              .watchTermination((none, end) ->
                  end.whenCompleteAsync((done, failure) -> close(query, topics), Runnable::run))
              .asScala();
        })
        .asJava()
        .mapMaterializedValue(end -> NotUsed.getInstance());
  }

  private ChangeFeed feedOf(Shard shard) {
    return feeds.computeIfAbsent(
        shard,
        any ->
            new ChangeFeed(shard, topic -> byTopic.getOrDefault(topic, Set.of()), promises, run));
  }

  private synchronized void open(Subscription query, int[] topics) {
    for (int topic : topics) {
      byTopic.computeIfAbsent(topic, any -> ConcurrentHashMap.newKeySet(1)).add(query);
    }
    query.cursors().forEach(ChangeFeed.Cursor::open);
  }

  private synchronized void close(Subscription query, int[] topics) {
    query.cursors().forEach(ChangeFeed.Cursor::close);
    for (int topic : topics) {
      byTopic.computeIfPresent(
          topic,
          (any, queries) -> {
            queries.remove(query);
            return queries.isEmpty() ? null : queries;
          });
    }
  }
}

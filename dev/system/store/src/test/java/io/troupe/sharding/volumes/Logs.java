package io.troupe.sharding.volumes;

import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.untilPresent;

import io.troupe.actors.spi.Stages;
import io.troupe.rig.samples.EventLog;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/** Entities that store random bytes, and the number of events that each has acknowledged. */
final class Logs {
  static final EntityTypeKey<EventLog.Append> TYPE =
      EntityTypeKey.create(EventLog.Append.class, "Log");

  final List<String> ids;

  private final ReplicatedSharding sharding;
  private final int events;
  private final int eventBytes;
  private final Map<String, Integer> acknowledged = new ConcurrentHashMap<>();

  /** Each write has so many events of so many bytes. */
  Logs(ActorSystem<?> node, int entities, int events, int eventBytes) {
    this.sharding = ReplicatedSharding.get(node);
    this.ids = IntStream.range(0, entities).mapToObj(number -> "log-" + number).toList();
    this.events = events;
    this.eventBytes = eventBytes;
  }

  static void init(ActorSystem<?> node) {
    ReplicatedSharding.get(node)
        .init(
            Entity.of(TYPE, context -> new EventLog("Log|" + context.getEntityId())),
            DurableEffects.none(TYPE));
  }

  /** Writes once to each entity, with a key, so that a refusal comes back. Returns the failures. */
  List<Throwable> write(Duration timeout) {
    List<CompletableFuture<Throwable>> writes =
        ids.stream().map(id -> write(sharding.entityRefOnce(TYPE, id), timeout)).toList();
    return writes.stream().map(CompletableFuture::join).filter(Objects::nonNull).toList();
  }

  private CompletableFuture<Throwable> write(EntityRef<EventLog.Append> entity, Duration timeout) {
    List<Object> payloads = Stream.generate(this::payload).limit(events).toList();
    return entity
        .<Integer>ask(reply -> new EventLog.Append(payloads, reply), timeout)
        .thenAccept(count -> acknowledged.merge(entity.getEntityId(), count, this::next))
        .handle((done, failure) -> failure == null ? null : Stages.causeOf(failure))
        .toCompletableFuture();
  }

  /** A count that has not grown shows a loss. It gives a number that no later read can reach. */
  private int next(int before, int count) {
    return count > before ? count : Integer.MAX_VALUE;
  }

  private Object payload() {
    byte[] bytes = new byte[eventBytes];
    ThreadLocalRandom.current().nextBytes(bytes);
    return bytes;
  }

  int acknowledged(String id) {
    return acknowledged.getOrDefault(id, 0);
  }

  long acknowledgedMib() {
    return (ids.stream().mapToLong(this::acknowledged).sum() * eventBytes) >> 20;
  }

  void forget(String id) {
    acknowledged.remove(id);
  }

  /**
   * Returns the number of events that an entity has. A plain ask is lost if its node falls under
   * the floor just then, as in a merge of tables, so the ask is repeated.
   */
  int read(String id) {
    EntityRef<EventLog.Append> entity = sharding.entityRefFor(TYPE, id);
    return untilPresent(
        id + " answers",
        () ->
            get(
                entity
                    .<Integer>ask(
                        reply -> new EventLog.Append(List.of(), reply), PATIENCE.dividedBy(4))
                    .handle((count, failure) -> Optional.ofNullable(count))));
  }
}

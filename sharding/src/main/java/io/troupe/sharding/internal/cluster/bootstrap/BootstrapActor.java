package io.troupe.sharding.internal.cluster.bootstrap;

import io.troupe.actors.spi.PortableProps;
import io.troupe.actors.spi.PortableReceive;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.AbstractActorWithTimers;
import org.apache.pekko.actor.DeadLetterSuppression;
import org.apache.pekko.actor.NoSerializationVerificationNeeded;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Drives a {@link Bootstrap}, one input at a time, and logs what the node waits for. */
final class BootstrapActor extends AbstractActorWithTimers {
  private static final Logger LOG = LoggerFactory.getLogger(Bootstrap.class);

  /** The time for which a node waits before its log says so. */
  private static final Duration QUIET = Duration.ofSeconds(9);

  /** One input of the state machine. */
  record Input(BiConsumer<Bootstrap, Facts> apply)
      implements NoSerializationVerificationNeeded, DeadLetterSuppression {}

  /** Begins the rounds of the search for a Pekko Cluster. */
  record Round() implements NoSerializationVerificationNeeded, DeadLetterSuppression {}

  private final Bootstrap machine;
  private final Supplier<Facts> facts;
  private final Consumer<Bootstrap> afterStep;
  private @Nullable Instant waitsSince;
  private List<String> logged = List.of();

  private BootstrapActor(Bootstrap machine, Supplier<Facts> facts, Consumer<Bootstrap> afterStep) {
    this.machine = machine;
    this.facts = facts;
    this.afterStep = afterStep;
  }

  /** Some actions block: the start of the store, and the note of a second store. */
  static Props props(Bootstrap machine, Supplier<Facts> facts, Consumer<Bootstrap> afterStep) {
    return PortableProps.create(
            BootstrapActor.class, () -> new BootstrapActor(machine, facts, afterStep))
        .withDispatcher("troupe.io-dispatcher");
  }

  @Override
  public Receive createReceive() {
    return PortableReceive.builder()
        .match(Input.class, input -> step(input.apply()))
        .match(Round.class, round -> onRound())
        .build();
  }

  private void onRound() {
    step((bootstrap, now) -> bootstrap.join().onRound(now));
    if (machine.join().isUnderWay()) {
      getTimers().startSingleTimer("round", new Round(), ClusterJoin.ROUND);
    }
  }

  private void step(BiConsumer<Bootstrap, Facts> input) {
    Facts now = facts.get();
    Bootstrap.State before = machine.state();
    machine.observe(now);
    input.accept(machine, now);
    machine.advance();
    afterStep.accept(machine);
    if (machine.state() != before) {
      LOG.debug("The bootstrap goes from {} to {}", before, machine.state());
    }
    log(
        now.now(),
        machine.waitsFor().filter(any -> !now.store().hasFounding() && !machine.hasCommand()),
        machine.join().waitsFor(now));
  }

  /** Logs each reason once while it holds. */
  private void log(Instant now, Optional<String> forStore, Optional<String> forCluster) {
    Instant since = forStore.isEmpty() ? null : Objects.requireNonNullElse(waitsSince, now);
    waitsSince = since;
    boolean isDue = since != null && !now.isBefore(since.plus(QUIET));
    List<String> reasons =
        Stream.concat(forStore.filter(any -> isDue).stream(), forCluster.stream()).toList();
    reasons.stream()
        .filter(reason -> !logged.contains(reason))
        .forEach(it -> LOG.warn("{}{}", Character.toUpperCase(it.charAt(0)), it.substring(1)));
    logged = reasons;
  }
}

package io.troupe.management;

import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.troupe.management.internal.metrics.NodeMeters;
import io.troupe.rig.NodeSettings;
import io.troupe.rig.samples.Accounts;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** One node with its management port starts and stops, as on a developer's machine. */
@Isolated("reads all that is logged")
@Tag("full")
class StartAndStopTest {
  private static final String SETTINGS =
      """
      troupe.sharding.replicas = 1
      pekko.management { http.port = 0, health-checks.check-timeout = 60 s }
      pekko.actor { allow-java-serialization = on, warn-about-java-serializer-usage = off }
      """;

  private final Logger troupe = (Logger) LoggerFactory.getLogger("io.troupe");
  private final Logger pekko = (Logger) LoggerFactory.getLogger("org.apache.pekko");
  private final Level level = troupe.getLevel();
  private final Queue<ILoggingEvent> logged = new ConcurrentLinkedQueue<>();
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          // A busy machine makes state machines slow.
          if (!event.getLoggerName().endsWith(".SlowMachineWarning")) {
            logged.add(event);
          }
        }
      };

  @TempDir private Path directory;
  private ActorSystem<?> node;

  @BeforeEach
  void listen() {
    appender.start();
    troupe.setLevel(Level.INFO);
    troupe.setAdditive(false);
    troupe.addAppender(appender);
    pekko.addAppender(appender);
  }

  @AfterEach
  void stopListening() {
    node.terminate();
    troupe.setLevel(level);
    troupe.setAdditive(true);
    troupe.detachAppender(appender);
    pekko.detachAppender(appender);
  }

  private ManagementClient start(Config settings) {
    Config all =
        settings
            .withFallback(ConfigFactory.parseString(SETTINGS))
            .withFallback(NodeSettings.alone(directory));
    node = ActorSystem.create(Behaviors.empty(), "laptop", ConfigFactory.load(all));
    Accounts.init(node);
    return new ManagementClient(node);
  }

  private void stop() {
    node.terminate();
    Waiting.get(node.getWhenTerminated());
  }

  private List<String> lines(Level least) {
    return logged.stream()
        .filter(event -> event.getLevel().isGreaterOrEqual(least))
        .map(ILoggingEvent::getFormattedMessage)
        .toList();
  }

  @Test
  void one_line_says_ready_and_none_warns_while_readiness_is_polled() {
    ManagementClient client = start(ConfigFactory.empty());
    CompletableFuture<Done> polled = new CompletableFuture<>();
    CoordinatedShutdown.get(node)
        .addTask(CoordinatedShutdown.PhaseBeforeServiceUnbind(), "poll", () -> polled);
    until("the node is ready", () -> client.get("/ready"), it -> it.status() == 200);
    Accounts.deposit(node, "anna", 5);

    node.terminate();
    assertThat(until("the node stops", () -> client.get("/ready"), it -> it.status() == 500).body())
        .startsWith("Health Check Failed: Check [")
        .endsWith("] failed: Troupe: node node-1 is stopping");
    polled.complete(Done.getInstance());
    stop();

    assertThat(lines(Level.WARN)).isEmpty();
    assertThat(logged).allMatch(event -> event.getThrowableProxy() == null);
    assertThat(lines(Level.INFO))
        .filteredOn(line -> line.contains("ready"))
        .containsExactly("node node-1 is ready");
  }

  @Test
  void the_metrics_warn_only_of_a_failure_that_comes_again() {
    start(ConfigFactory.empty());
    AtomicInteger samples = new AtomicInteger();
    NodeMeters.start(
        node,
        new SimpleMeterRegistry(),
        sample -> {
          if (samples.incrementAndGet() != 2) {
            throw new IllegalStateException("sample " + samples);
          }
        });

    until("the metrics warn", () -> !lines(Level.WARN).isEmpty());
    stop();

    assertThat(logged)
        .filteredOn(event -> event.getThrowableProxy() != null)
        .map(event -> event.getThrowableProxy().getMessage())
        .containsExactly("sample 4");
  }

  @Test
  void under_manual_time_it_gets_ready_and_ends_also_with_an_entity_that_does_not_stop() {
    ManagementClient client = start(ManualTime.config());
    EntityTypeKey<String> deaf = EntityTypeKey.create(String.class, "Deaf");
    ReplicatedSharding sharding = ReplicatedSharding.get(node);
    CompletableFuture<String> heard = new CompletableFuture<>();
    Behavior<String> hearing =
        Behaviors.receiveMessage(message -> {
          heard.complete(message);
          return Behaviors.same();
        });
    sharding.init(Entity.of(deaf, context -> hearing).withStopMessage("stop"));
    sharding.entityRefFor(deaf, "a").tell("start");
    Waiting.get(heard);
    assertThat(Accounts.deposit(node, "anna", 5)).isEqualTo(5);
    until("the node is ready", () -> client.get("/ready"), it -> it.status() == 200);

    node.terminate();

    assertThat(node.getWhenTerminated()).succeedsWithin(Waiting.PATIENCE);
  }
}

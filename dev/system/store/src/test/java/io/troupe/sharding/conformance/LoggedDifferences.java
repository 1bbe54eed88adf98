package io.troupe.sharding.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.LoggerFactory;

/** The differences from Cluster Sharding that the nodes in this JVM have logged. */
final class LoggedDifferences extends AppenderBase<ILoggingEvent> {
  private static final String LOGGER = "io.troupe.sharding.internal.entity.Differences";
  private static final LoggedDifferences ALL = new LoggedDifferences();

  private record Line(String address, String text) {}

  private final List<Line> lines = new CopyOnWriteArrayList<>();

  /** Waits for SLF4J, which gives substitutes while another thread initializes it. */
  static synchronized void startListening() {
    while (!ALL.isStarted()) {
      if (LoggerFactory.getLogger(LOGGER) instanceof Logger logger) {
        ALL.start();
        logger.setLevel(Level.INFO);
        logger.setAdditive(false);
        logger.addAppender(ALL);
      }
      Thread.onSpinWait();
    }
  }

  /** An earlier node may have had the same address. */
  static void forget(ActorSystem<?> system) {
    ALL.lines.removeIf(line -> line.address().equals(system.address().toString()));
  }

  static List<String> of(ActorSystem<?> system) {
    return ALL.lines.stream()
        .filter(line -> line.address().equals(system.address().toString()))
        .map(Line::text)
        .toList();
  }

  static void requireOnce(ActorSystem<?> system, String key) {
    assertThat(of(system))
        .as("the lines on %s", key)
        .filteredOn(line -> line.startsWith(key + " "))
        .hasSize(1);
  }

  @Override
  protected void append(ILoggingEvent event) {
    lines.add(
        new Line(
            event.getMDCPropertyMap().getOrDefault("pekkoAddress", ""),
            event.getFormattedMessage()));
    // The tests of other ActorSystems in this JVM listen for their own warnings further up.
    if (event.getLevel().isGreaterOrEqual(Level.WARN)
        && !event.getMDCPropertyMap().getOrDefault("pekkoAddress", "").contains("//conformance@")) {
      ((Logger) LoggerFactory.getLogger("io.troupe")).callAppenders(event);
    }
  }
}

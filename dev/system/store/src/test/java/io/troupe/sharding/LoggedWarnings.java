package io.troupe.sharding;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.LoggerFactory;

/**
 * Troupe's warnings and errors on the current thread and on those of the ActorSystems with one
 * name. Other tests log at the same time, and make state machines slow: that warning is left out.
 */
public final class LoggedWarnings extends AppenderBase<ILoggingEvent> implements AutoCloseable {
  private final Logger logger = (Logger) LoggerFactory.getLogger("io.troupe");
  private final Queue<String> lines = new ConcurrentLinkedQueue<>();
  private final String thread = Thread.currentThread().getName();
  private final String system;

  public LoggedWarnings(String system) {
    this.system = system;
    start();
    logger.addAppender(this);
  }

  @Override
  protected void append(ILoggingEvent event) {
    String from = event.getThreadName();
    if (event.getLevel().isGreaterOrEqual(Level.WARN)
        && !event.getLoggerName().endsWith(".SlowMachineWarning")
        && (from.equals(thread) || from.startsWith(system + "-"))) {
      lines.add(event.getFormattedMessage());
    }
  }

  public List<String> lines() {
    return List.copyOf(lines);
  }

  @Override
  public void close() {
    logger.detachAppender(this);
  }
}

package io.troupe.simulator.actors;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/** Collects the warnings of one simulation, while other tests in this JVM use the same logger. */
final class Warnings {
  private Warnings() {}

  /**
   * Runs a simulation in this thread, and returns its warnings. Tests take turns here, as they
   * change the logger's level.
   *
   * @param simulation gets the list of the warnings so far
   */
  static List<String> of(String loggerName, Consumer<List<String>> simulation) {
    return of(loggerName, Level.WARN, simulation);
  }

  /** Does the same for the lines from a level on. */
  static synchronized List<String> of(
      String loggerName, Level least, Consumer<List<String>> simulation) {
    Thread own = Thread.currentThread();
    List<String> lines = new ArrayList<>();
    AppenderBase<ILoggingEvent> appender =
        new AppenderBase<>() {
          @Override
          protected void append(ILoggingEvent event) {
            if (own.equals(Thread.currentThread())) {
              IThrowableProxy thrown = event.getThrowableProxy();
              lines.add(
                  event.getFormattedMessage()
                      + (thrown == null ? "" : "\n" + ThrowableProxyUtil.asString(thrown)));
            }
          }
        };
    Logger logger = (Logger) LoggerFactory.getLogger(loggerName);
    Level before = logger.getLevel();
    appender.start();
    logger.addAppender(appender);
    logger.setAdditive(false);
    logger.setLevel(least);
    try {
      simulation.accept(lines);
    } finally {
      logger.setLevel(before);
      logger.setAdditive(true);
      logger.detachAppender(appender);
    }
    return lines;
  }
}

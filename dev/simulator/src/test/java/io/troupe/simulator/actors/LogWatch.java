package io.troupe.simulator.actors;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import io.troupe.simulator.group.SimulationResult;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/** Fails a run whose nodes log a defect, or an exception that no injected fault explains (L17). */
final class LogWatch extends TurboFilter {
  /** Matches the first cause of what faults lead to. */
  private static final Pattern EXPECTED =
      Pattern.compile(
          "simulated (entity|disk|table)|the"
              + " provider|IOException|CorruptFileException.*snapshot|JournalException.(Unavailable|NotContiguous|Overloaded)|Time(d"
              + " ?)?[Oo]ut|AskInterrupted|SkippedMend|is stopped on this node|it is being"
              + " repaired|handled the request has stopped");

  /** The loggers that are silent without a fault. The others also tell of callers and operators. */
  private static final Pattern NEEDS_FAULT =
      Pattern.compile(
          "io.troupe.(actors|sharding)(?!.*(DeliveryLog|HealthLog|InterimIncrements|NodeStart)).*");

  private final Thread own = Thread.currentThread();
  private final StoreSimulation world;

  private LogWatch(StoreSimulation world) {
    this.world = world;
  }

  static SimulationResult run(StoreSimulation world) {
    LogWatch watch = new LogWatch(world);
    LoggerContext logs;
    synchronized (LoggerFactory.class) { // another thread may be setting it up
      logs = (LoggerContext) LoggerFactory.getILoggerFactory();
    }
    logs.addTurboFilter(watch);
    try {
      return world.run();
    } finally {
      logs.getTurboFilterList().remove(watch);
    }
  }

  /** A call without a format asks whether a level is on. The answer must not change a run. */
  @Override
  public FilterReply decide(
      Marker marker, Logger logger, Level level, String format, Object[] values, Throwable thrown) {
    if (!level.isGreaterOrEqual(Level.WARN)
        || !own.equals(Thread.currentThread())
        || world.isBetweenLives()) {
      return FilterReply.NEUTRAL;
    } else if (format == null) {
      return FilterReply.ACCEPT;
    }
    Throwable cause =
        values != null && values.length > 0 && values[values.length - 1] instanceof Throwable last
            ? last
            : thrown;
    while (cause != null && cause.getCause() != null) {
      cause = cause.getCause();
    }
    if (NEEDS_FAULT.matcher(logger.getName()).matches() && !world.has(Ingredient.LATE_TYPES)) {
      world.requireFault(logger.getName() + " warns: " + format + " " + Arrays.toString(values));
    }
    if (format.contains("this is a defect")
        || (cause != null && !EXPECTED.matcher(cause.toString()).find())) {
      world.fail(
          "L17",
          "%s, logged by %s as: %s %s"
              .formatted(cause, logger.getName(), format, Arrays.toString(values)));
    }
    return FilterReply.NEUTRAL;
  }
}

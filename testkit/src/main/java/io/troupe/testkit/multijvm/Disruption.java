package io.troupe.testkit.multijvm;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * A fault of some nodes, which begins and later ends. Not thread-safe.
 *
 * <p>Two faults may overlap if they have different victims. But links between the victims are
 * restored by the fault that ends first.
 */
public final class Disruption {
  private final Kind kind;
  private final String name;
  private final List<String> victims;
  private final Runnable begin;
  private final Runnable end;

  /** The kinds of disruption. */
  public enum Kind {
    /** The process is killed, and started again at the end. */
    KILL,
    /** The process is paused. */
    PAUSE,
    /** No byte arrives over the links, or over their old connections; connections stay open. */
    CUT,
    /** Connections over the links are reset, and new ones are refused. */
    RESET,
    /** Every byte arrives later. */
    DELAY,
    /** The bandwidth of the links is limited. */
    THROTTLE,
    /** The disk makes nothing durable, and does not say so: a sync does not return. */
    HANGING_DISK,
    /** Each sync of the disk takes a third of a second longer. */
    SLOW_DISK,
    /** The disk fails each sync, as one without space does. */
    FULL_DISK
  }

  private Disruption(Kind kind, List<String> victims, Runnable begin, Runnable end) {
    this(kind, kind.name().toLowerCase(Locale.ROOT), victims, begin, end);
  }

  private Disruption(Kind kind, String name, List<String> victims, Runnable begin, Runnable end) {
    this.kind = kind;
    this.name = name;
    this.victims = List.copyOf(victims);
    this.begin = begin;
    this.end = end;
  }

  /** Kills processes with {@code kill -9}, and starts them again on what their disks hold. */
  public static Disruption kill(List<JvmProcess> jvms) {
    return ofProcesses(Kind.KILL, jvms, JvmProcess::kill, JvmProcess::start);
  }

  /** Pauses processes, and resumes them at the end. */
  public static Disruption pause(List<JvmProcess> jvms) {
    return ofProcesses(Kind.PAUSE, jvms, JvmProcess::pause, JvmProcess::resume);
  }

  /**
   * Blocks all traffic over these links.
   *
   * @param victim the node whose links these are
   */
  public static Disruption cut(String victim, List<Link> links) {
    return ofLinks(Kind.CUT, victim, links, Link::cut);
  }

  /**
   * Lets these links {@linkplain Link#losePackets lose all packets}. Its kind is {@code CUT}.
   *
   * @param victim the node whose links these are
   */
  public static Disruption losePackets(String victim, List<Link> links) {
    return new Disruption(
        Kind.CUT,
        "lose packets",
        List.of(victim),
        () -> links.forEach(Link::losePackets),
        () -> links.forEach(Link::heal));
  }

  /**
   * {@linkplain Link#forget Forgets} the connections over these links. Its kind is {@code CUT}, and
   * its end does nothing.
   *
   * @param victim the node whose links these are
   */
  public static Disruption forget(String victim, List<Link> links) {
    return new Disruption(
        Kind.CUT, "forget", List.of(victim), () -> links.forEach(Link::forget), () -> {});
  }

  /**
   * Resets the connections over these links, and refuses new ones. Unlike after a {@link #cut}, the
   * other nodes take the victim for dead at once, and the victim may believe for a while that it
   * still leads.
   *
   * @param victim the node whose links these are
   */
  public static Disruption reset(String victim, List<Link> links) {
    return ofLinks(Kind.RESET, victim, links, Link::refuse);
  }

  /**
   * Delays all traffic over these links.
   *
   * @param victim the node whose links these are
   */
  public static Disruption delay(String victim, List<Link> links, Duration delay) {
    return ofLinks(Kind.DELAY, victim, links, link -> link.delay(delay));
  }

  /**
   * Limits the bandwidth of each of these links.
   *
   * @param victim the node whose links these are
   */
  public static Disruption throttle(String victim, List<Link> links, long bytesPerSecond) {
    return ofLinks(Kind.THROTTLE, victim, links, link -> link.throttle(bytesPerSecond));
  }

  /**
   * Breaks the disk of a process that was created with {@link JvmSpec#withDiskFaults}.
   *
   * @param kind {@code HANGING_DISK}, {@code SLOW_DISK} or {@code FULL_DISK}
   */
  public static Disruption disk(Kind kind, JvmProcess jvm) {
    if (!jvm.spec().hasDiskFaults()) {
      throw new IllegalArgumentException(
          jvm.name() + " was not created with JvmSpec.withDiskFaults");
    }
    DiskAgent.Fault fault =
        switch (kind) {
          case HANGING_DISK -> DiskAgent.Fault.HANG;
          case SLOW_DISK -> DiskAgent.Fault.SLOW;
          case FULL_DISK -> DiskAgent.Fault.FULL;
          default -> throw new IllegalArgumentException(kind + " is not a disk fault");
        };
    Path control = DiskAgent.controlOf(jvm.spec().diskControl(), fault);
    return new Disruption(
        kind,
        List.of(jvm.name()),
        () -> unchecked(() -> Files.createFile(control)),
        () -> unchecked(() -> Files.delete(control)));
  }

  private interface FileAction {
    void run() throws IOException;
  }

  private static void unchecked(FileAction action) {
    try {
      action.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Disruption ofProcesses(
      Kind kind, List<JvmProcess> jvms, Consumer<JvmProcess> begin, Consumer<JvmProcess> end) {
    return new Disruption(
        kind,
        jvms.stream().map(JvmProcess::name).toList(),
        () -> jvms.forEach(begin),
        () -> jvms.forEach(end));
  }

  private static Disruption ofLinks(
      Kind kind, String victim, List<Link> links, Consumer<Link> begin) {
    return new Disruption(
        kind, List.of(victim), () -> links.forEach(begin), () -> links.forEach(Link::heal));
  }

  public Kind kind() {
    return kind;
  }

  /** Returns the names of the nodes that suffer from it. */
  public List<String> victims() {
    return victims;
  }

  /** Starts the fault. Call it once. */
  public void begin() {
    begin.run();
  }

  /** Ends the fault, undoing {@link #begin}. */
  public void end() {
    end.run();
  }

  @Override
  public String toString() {
    return name + " " + victims;
  }
}

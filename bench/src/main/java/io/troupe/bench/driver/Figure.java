package io.troupe.bench.driver;

import java.util.Locale;

/** A figure that a run measures. */
public enum Figure {
  /** The throughput. */
  RATE("throughput, 1/s", "%,.0f"),
  /** Latencies of the requests. */
  P50_MILLIS("p50 ms", "%.2f"),
  P99_MILLIS("p99 ms", "%.2f"),
  MAX_MILLIS("max ms", "%.1f"),
  /**
   * CPU time of all nodes, their callers and their database, for each event. In a contest, without
   * that of the compilers.
   */
  CPU_MICROS("us CPU each", "%.1f"),
  /** CPU time of the proxies that delay the network, for each event. */
  PROXY_MICROS("us of proxies", "%.1f"),
  /** Messages that were put into any mailbox, for each event. */
  MESSAGES("actor messages", "%.1f"),
  /** Times that a thread of a node left its core, for each event. */
  SWITCHES("switches of threads", "%.1f"),
  /** The switches in which the thread had to wait. */
  WAITS("of these, waits", "%.1f"),
  /** Writes to any socket, for each event. */
  SOCKET_WRITES("socket writes", "%.1f"),
  /** Allocated on the Java heap by the whole process, for each event. */
  HEAP_BYTES("heap B each", "%,.0f"),
  /** CPU time that other processes took meanwhile: 0 means that the machine was quiet. */
  OTHERS_PERCENT("% CPU of others", "%.0f"),
  /** The time in which the JVM compiled: much of it means that the code was not warm. */
  COMPILING_PERCENT("% compiling", "%.0f"),
  /** The CPU time of the JVMs' compilers, as a share of that of their contestant. */
  COMPILER_SHARE("compilers' share, %", "%.1f"),
  /** The CPU time of the JVMs' compilers. */
  COMPILER_SECONDS("s CPU of compilers", "%.1f"),
  /** Answers that are not what the request must get. */
  WRONG("wrong", "%,.0f"),
  /** Requests that were sent and not refused, and have had no answer in time. */
  MISSING("missing", "%,.0f"),
  /** Requests that were refused at once, or were not sent as too many were under way. */
  REFUSED("refused", "%,.0f"),
  /** The events that a store has acknowledged since it began. */
  STORED("events before", "%,.0f"),
  /** Requests that were refused, or of which nobody knows. */
  TROUBLED("refused or unknown", "%,.0f"),
  /** CPU time while nobody writes, in hundredths of a core. */
  IDLE_PERCENT("% of a core idle", "%.1f"),
  /** The most heap that a node had in use after any collection: an upper bound of the live heap. */
  PEAK_MEBIBYTES("peak heap MiB", "%,.0f"),
  /** The CPU time of a contestant with its database, as a share of all cores. */
  CPU_PERCENT("% CPU", "%.0f"),
  /** The measured time. */
  SECONDS("s", "%.1f"),
  /** Events that were acknowledged, read back, and compared. */
  VERIFIED("read back", "%,.0f");

  private final String title;
  private final String format;

  Figure(String title, String format) {
    this.title = title;
    this.format = format;
  }

  public String title() {
    return title;
  }

  /** Returns a value as text. */
  public String show(double value) {
    return String.format(Locale.ROOT, format, value);
  }
}

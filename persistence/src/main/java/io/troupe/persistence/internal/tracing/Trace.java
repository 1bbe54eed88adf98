package io.troupe.persistence.internal.tracing;

import java.util.function.Consumer;
import org.apache.pekko.actor.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * The tracing context of one request, or the absence of one. Immutable.
 *
 * <p>A tracing agent gives each actor message and each task the context of the thread that has sent
 * it. That context is wrong where one message serves many requests, as in a batch. So a request
 * keeps its trace, shared work runs in {@link #NONE}, and the trace is entered again where the
 * request or its answer goes to users' code.
 *
 * <p>Without an agent every trace is {@link #NONE}, and entering it does nothing.
 */
public final class Trace {
  public static final Trace NONE = new Trace(null);

  private static final @Nullable OpenTelemetryAgent AGENT = OpenTelemetryAgent.find().orElse(null);
  private static final Scope NO_SCOPE = () -> {};

  /** The time for which a thread is in a trace. */
  public interface Scope {
    /** Gives the thread its earlier trace back. Close the innermost scope first. */
    void close();
  }

  private final @Nullable Object context;

  private Trace(@Nullable Object context) {
    this.context = context;
  }

  /** Returns whether this JVM runs under an agent. */
  public static boolean isOn() {
    return AGENT != null;
  }

  /** Returns the trace that this thread is in. */
  public static Trace current() {
    return AGENT == null ? NONE : AGENT.current().map(Trace::new).orElse(NONE);
  }

  /** Returns the trace that another node has sent; {@link #NONE} if the bytes are no trace. */
  public static Trace fromBytes(byte[] bytes) {
    return AGENT == null || bytes.length == 0
        ? NONE
        : AGENT.extract(TraceHeaders.read(bytes)).map(Trace::new).orElse(NONE);
  }

  /** Returns at most {@link TraceHeaders#MAX_BYTES} for another node. */
  public byte[] toBytes() {
    return AGENT == null || context == null
        ? new byte[0]
        : TraceHeaders.write(AGENT.inject(context));
  }

  public boolean isNone() {
    return context == null;
  }

  /** Puts this thread into this trace, in place of the one that it is in. */
  public Scope enter() {
    return AGENT == null ? NO_SCOPE : AGENT.enter(context);
  }

  /** Runs a task in this trace. */
  public void run(Runnable task) {
    Scope scope = enter();
    try {
      task.run();
    } finally {
      scope.close();
    }
  }

  /** Sends a message that its receiver handles in this trace. */
  public void tell(ActorRef receiver, Object message, @Nullable ActorRef sender) {
    Scope scope = enter();
    try {
      receiver.tell(message, sender);
    } finally {
      scope.close();
    }
  }

  /** Returns a callback that runs in this trace, whichever thread calls it. */
  public <T> Consumer<T> around(Consumer<T> callback) {
    return AGENT == null ? callback : value -> run(() -> callback.accept(value));
  }
}

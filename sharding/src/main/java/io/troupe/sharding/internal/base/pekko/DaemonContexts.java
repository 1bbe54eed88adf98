package io.troupe.sharding.internal.base.pekko;

import io.troupe.sharding.internal.base.ShardingDispatcher;
import io.troupe.sharding.internal.base.SystemActors;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.ShardCoordinator.ShardAllocationStrategy;
import org.apache.pekko.cluster.sharding.typed.ShardedDaemonProcessSettings;
import org.apache.pekko.cluster.sharding.typed.javadsl.ShardedDaemonProcess;
import org.apache.pekko.pattern.StatusReply;

/**
 * The types around {@code initWithContext} of daemon processes, which only Pekko 2 has. They are
 * found by name.
 */
@SuppressWarnings("unchecked") // the types cannot be written
public final class DaemonContexts {
  private static final String CONTEXT = "ShardedDaemonProcessContext";
  private static final String CHANGE = "ChangeNumberOfProcesses";
  private static final String GET = "GetNumberOfProcesses";
  private static final String NUMBER =
      "internal.ShardedDaemonProcessCoordinator$GetNumberOfProcessesReply";

  /** A revision counts the changes of the number of workers. */
  private static final long REVISION = 0;

  /** Has the methods of Pekko's context, by their names. */
  private record Context(int processNumber, int totalProcesses, String name, long revision) {}

  private DaemonContexts() {}

  /** Throws if this version of Pekko has these types, and they do not fit. */
  static void check() throws ReflectiveOperationException {
    if (ShardedDaemonProcessSettings.class.getResource(CONTEXT + ".class") != null) {
      for (var method : type(CONTEXT).getMethods()) {
        Context.class.getMethod(method.getName());
      }
      type(CHANGE).getMethod("newNumberOfProcesses");
      type(CHANGE).getMethod("replyTo");
      type(GET).getMethod("replyTo");
      numberOf(1, Instant.EPOCH);
    }
  }

  /** Calls {@code initWithContext} of Pekko's daemon processes, or of Troupe's. */
  public static <T> ActorRef<?> init(
      ShardedDaemonProcess daemons,
      Class<T> messages,
      String name,
      int workers,
      Function<?, ?> behavior,
      ShardedDaemonProcessSettings settings,
      Optional<T> stopMessage,
      Optional<ShardAllocationStrategy> strategy) {
    try {
      return (ActorRef<?>)
          ShardedDaemonProcess.class
              .getMethod(
                  "initWithContext",
                  Class.class,
                  String.class,
                  int.class,
                  Function.class,
                  ShardedDaemonProcessSettings.class,
                  Optional.class,
                  Optional.class)
              .invoke(daemons, messages, name, workers, behavior, settings, stopMessage, strategy);
    } catch (ReflectiveOperationException e) {
      throw e instanceof InvocationTargetException && e.getCause() instanceof RuntimeException cause
          ? cause
          : onlyInPekko2(e);
    }
  }

  /** Turns the behavior for a context into the behavior for a worker's number. */
  public static <T> IntFunction<Behavior<T>> byNumber(
      Function<?, ?> behavior, String name, int workers) {
    Class<?> type;
    try {
      type = type(CONTEXT);
    } catch (ClassNotFoundException e) {
      throw onlyInPekko2(e);
    }
    return number -> {
      Context context = new Context(number, workers, name, REVISION);
      return ((Function<Object, Behavior<T>>) behavior)
          .apply(
              Proxy.newProxyInstance(
                  type.getClassLoader(),
                  new Class<?>[] {type},
                  (proxy, method, arguments) ->
                      method.getName().equals("equals")
                          ? context.toString().equals(String.valueOf(arguments[0]))
                          : Context.class.getMethod(method.getName()).invoke(context)));
    };
  }

  /** Starts the actor that tells the number of workers, and refuses to change it. */
  public static ActorRef<?> startAnswers(ActorSystem<?> system, String name, int workers) {
    Instant started = Instant.now();
    return SystemActors.startStateless(
        system,
        Behaviors.receive((_, command) -> {
          ActorRef<Object> replyTo = (ActorRef<Object>) read(command, "replyTo");
          if (type(GET).isInstance(command)) {
            replyTo.tell(numberOf(workers, started));
          } else if ((int) read(command, "newNumberOfProcesses") == workers) {
            replyTo.tell(StatusReply.ack());
          } else {
            replyTo.tell(
                StatusReply.error(
                    ("Troupe does not rescale the daemon process %s, which has %s workers: change"
                            + " the number in the call of initWithContext, and deploy that")
                        .formatted(name, workers)));
          }
          return Behaviors.same();
        }),
        "troupe-workers-of-" + URLEncoder.encode(name, StandardCharsets.UTF_8),
        ShardingDispatcher.SELECTOR);
  }

  private static Object numberOf(int workers, Instant started) throws ReflectiveOperationException {
    return type(NUMBER)
        .getConstructor(int.class, Instant.class, boolean.class, long.class)
        .newInstance(workers, started, /* rescaleInProgress */ false, REVISION);
  }

  private static Object read(Object command, String field) throws ReflectiveOperationException {
    return command.getClass().getMethod(field).invoke(command);
  }

  private static Class<?> type(String name) throws ClassNotFoundException {
    return Class.forName("org.apache.pekko.cluster.sharding.typed." + name);
  }

  private static RuntimeException onlyInPekko2(Exception cause) {
    return new UnsupportedOperationException("initWithContext needs Pekko 2: call init", cause);
  }
}

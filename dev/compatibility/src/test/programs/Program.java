import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;

/** A user's program. It uses a release, and writes down what it sees. */
public abstract class Program {
  private final List<String> lines = new ArrayList<>();

  abstract void run(Path directory) throws Exception;

  /** Takes the program's name, its directory, and the file for what it sees. */
  public static void main(String[] arguments) throws Exception {
    Program program = (Program) Class.forName(arguments[0]).getDeclaredConstructor().newInstance();
    program.run(Files.createDirectories(Path.of(arguments[1])));
    Files.write(Path.of(arguments[2]), program.lines);
  }

  void see(String what, Object... values) {
    lines.add(
        what + ": " + Stream.of(values).map(String::valueOf).collect(Collectors.joining("; ")));
  }

  void seeRefusal(String what, Runnable wrong) {
    try {
      wrong.run();
      see(what, "accepted");
    } catch (RuntimeException refusal) {
      see(what, refusal.getClass().getSimpleName());
    }
  }

  static Config config(String settings, Object... values) {
    String common =
        """
        pekko.loglevel = WARNING
        pekko.actor.provider = local
        pekko.coordinated-shutdown.exit-jvm = off
        pekko.remote.artery.canonical.hostname = "127.0.0.1"
        pekko.remote.artery.bind.bind-timeout = 60 s
        """;
    return ConfigFactory.load(ConfigFactory.parseString(common + settings.formatted(values)));
  }

  static <T> T get(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(2, TimeUnit.MINUTES);
  }

  static void stop(ActorSystem<?> system) throws Exception {
    system.terminate();
    get(system.getWhenTerminated());
  }
}

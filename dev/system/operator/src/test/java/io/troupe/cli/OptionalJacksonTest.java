package io.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.spi.ObjectJson;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Jackson may be missing, or be visible only to the application, as in a servlet container. */
@Tag("full")
class OptionalJacksonTest {
  private static final Predicate<String> JACKSON = jar -> jar.contains("jackson");

  /** Runs in the class loader of Troupe. */
  public static final class Probe {
    sealed interface Payment {}

    record Paid(long cents) implements Payment {}

    record Order(Payment payment) {}

    private Probe() {}

    public static String jsonOfOrder(ClassLoader application) throws IOException {
      ActorSystem<?> system =
          Adapter.toTyped(
              org.apache.pekko.actor.ActorSystem.create(
                  "json",
                  ConfigFactory.parseString(
                          """
                          pekko.loglevel = WARNING
                          pekko.library-extensions = []
                          pekko.actor.serialization-bindings { "io.troupe.app.bank.CborSerializable" = none }
                          pekko.actor.typed.library-extensions = []
                          """)
                      .withFallback(ConfigFactory.defaultReference(application)),
                  application));
      try {
        return new ObjectJson(system).of(new Order(new Paid(5)), 1_000).orElse("only its text");
      } finally {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
      }
    }
  }

  private static URLClassLoader loaderOf(Predicate<String> jars, ClassLoader parent)
      throws IOException {
    List<URL> urls = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      if (jars.test(Path.of(entry).getFileName().toString())) {
        urls.add(Path.of(entry).toUri().toURL());
      }
    }
    return new URLClassLoader(urls.toArray(URL[]::new), parent);
  }

  private static String jsonIn(Predicate<String> jarsOfApplication) throws Exception {
    try (URLClassLoader troupe = loaderOf(JACKSON.negate(), ClassLoader.getPlatformClassLoader());
        URLClassLoader application = loaderOf(jarsOfApplication, troupe)) {
      return (String)
          troupe
              .loadClass(Probe.class.getName())
              .getMethod("jsonOfOrder", ClassLoader.class)
              .invoke(null, application);
    }
  }

  @Test
  void without_jackson_an_object_has_its_text() throws Exception {
    assertThat(jsonIn(jar -> false)).isEqualTo("only its text");
  }

  @Test
  void the_jackson_of_the_application_s_class_loader_writes_json_with_classes() throws Exception {
    assertThat(jsonIn(JACKSON).replace("OptionalJacksonTest.Probe.", "").replace('"', '\''))
        .isEqualTo("{'payment':{'cents':5,'@class':'Paid'},'@class':'Order'}");
  }
}

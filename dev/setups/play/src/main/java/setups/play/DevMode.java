package setups.play;

import java.io.File;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import play.core.BuildLink;
import play.core.server.ReloadableServer;

/**
 * Runs Play's development server in the place of sbt, and reloads the application once.
 *
 * <p>As under sbt, the libraries have a class loader whose parent is the platform's, and each load
 * of the application gets a new class loader below it. Nothing is recompiled.
 */
public final class DevMode implements BuildLink {
  private final AtomicReference<@Nullable ClassLoader> changed = new AtomicReference<>();

  /** Takes the class path of the libraries, and that of the application. */
  public static void main(String[] args) throws Exception {
    ClassLoader libraries = new Libraries(urls(args[0]));
    DevMode build = new DevMode();
    ReloadableServer server =
        (ReloadableServer)
            libraries
                .loadClass("play.core.server.DevServerStart")
                .getMethod("mainDevHttpMode", BuildLink.class, int.class, String.class)
                .invoke(null, build, 0, "127.0.0.1");
    try {
      InetSocketAddress address =
          (InetSocketAddress) server.getClass().getMethod("mainAddress").invoke(server);
      for (int round = 1; round <= 2; round++) {
        build.changed.set(new URLClassLoader("load " + round, urls(args[1]), libraries));
        print(address, "/rounds/" + round);
      }
    } finally {
      server.stop();
    }
  }

  private static void print(InetSocketAddress server, String path) throws Exception {
    URL url = URI.create("http://127.0.0.1:" + server.getPort() + path).toURL();
    try (InputStream body = url.openStream()) {
      body.transferTo(System.out);
    }
  }

  private static URL[] urls(String classPath) throws MalformedURLException {
    List<URL> urls = new ArrayList<>();
    for (String jar : classPath.split(File.pathSeparator)) {
      urls.add(Path.of(jar).toUri().toURL());
    }
    return urls.toArray(URL[]::new);
  }

  /** Play calls this before each request. Null means that no source has changed. */
  @Override
  public @Nullable Object reload() {
    return changed.getAndSet(null);
  }

  @Override
  public Object @Nullable [] findSource(String className, Integer line) {
    return null;
  }

  @Override
  public File projectPath() {
    return new File("").getAbsoluteFile();
  }

  @Override
  public void forceReload() {
    throw new IllegalStateException("the application has ended without a reload");
  }

  @Override
  public Map<String, String> settings() {
    return Map.of("play.server.http.idleTimeout", "infinite");
  }

  /** Shares with this program only the two interfaces through which it talks to Play. */
  private static final class Libraries extends URLClassLoader {
    Libraries(URL[] jars) {
      super("libraries", jars, getPlatformClassLoader());
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      for (Class<?> shared : List.of(BuildLink.class, ReloadableServer.class)) {
        if (shared.getName().equals(name)) {
          return shared;
        }
      }
      return super.findClass(name);
    }
  }
}

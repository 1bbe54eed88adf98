package bank;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Runs programs in one directory, which is also their home. They inherit only {@code PATH}, so they
 * find no cluster or credential of the user. Thread-safe.
 */
final class Programs implements AutoCloseable {
  private static final String PATH =
      Path.of(System.getProperty("java.home"), "bin") + ":" + System.getenv("PATH");

  private final Path directory;
  private final List<Process> started = new CopyOnWriteArrayList<>();

  Programs(Path directory) {
    this.directory = directory;
    Runtime.getRuntime().addShutdownHook(new Thread(this::close));
  }

  static List<String> words(String line) {
    return List.of(line.strip().split("\\s+"));
  }

  Path file(String name) {
    return directory.resolve(name);
  }

  /** Starts a program, and appends its output to a file. */
  Process start(List<String> command, Map<String, String> environment, Path output)
      throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
    builder.environment().clear();
    builder.environment().putAll(Map.of("PATH", PATH, "HOME", directory.toString()));
    builder.environment().putAll(environment);
    Process process = builder.start();
    started.add(process);
    return process;
  }

  /** Returns the output of a program, which must succeed within two minutes. */
  String run(List<String> command, Map<String, String> environment) throws Exception {
    Path file = Files.createTempFile(directory, "output", ".txt");
    Process process = start(command, environment, file);
    boolean hasEnded = process.waitFor(2, TimeUnit.MINUTES);
    String output = Files.readString(file);
    assertTrue(hasEnded && process.exitValue() == 0, command + " has failed: " + output);
    Files.delete(file);
    return output;
  }

  String run(String line) throws Exception {
    return run(words(line), Map.of());
  }

  /** Writes {@code NAME.key}, and a certificate {@code NAME.crt} that is its own issuer. */
  void makeCertificate(String name, String alternativeName) throws Exception {
    run(
        """
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=%1$s
        -keyout %1$s.key -out %1$s.crt -addext subjectAltName=%2$s\
        """
            .formatted(name, alternativeName));
  }

  /** Returns TLS that trusts only a certificate of {@link #makeCertificate}. */
  SSLContext trusting(String name) throws Exception {
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    try (InputStream in = Files.newInputStream(file(name + ".crt"))) {
      trusted.setCertificateEntry(
          name, CertificateFactory.getInstance("X.509").generateCertificate(in));
    }
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }

  @Override
  public void close() {
    started.forEach(Process::destroyForcibly);
    started.forEach(process -> process.onExit().join());
  }
}

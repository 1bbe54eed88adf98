package io.troupe.s3.internal;

import io.troupe.testkit.multijvm.FreePorts;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** A SeaweedFS with one empty bucket and made-up keys. All its ports are on loopback. */
final class SeaweedServer implements AutoCloseable {
  static final String BUCKET = "backups";
  static final String KEY_ID = "made-up-key-id";
  static final String SECRET = "made-up-secret";

  private static final List<String> SERVICES = List.of("s3", "master", "volume", "filer");

  private final List<Integer> ports = FreePorts.take(2 * SERVICES.size());
  private final Process server;

  /**
   * Starts the program that the property {@code weed} names, and returns when it stores objects.
   */
  SeaweedServer(Path directory) throws IOException {
    Path identities =
        Files.writeString(
            directory.resolve("identities.json"),
            """
            {"identities": [{"name": "test", "actions": ["Admin", "Read", "Write", "List"],
              "credentials": [{"accessKey": "%s", "secretKey": "%s"}]}]}
            """
                .formatted(KEY_ID, SECRET));
    List<String> command =
        new ArrayList<>(
            List.of(
                System.getProperty("weed"),
                "-logdir=" + directory,
                "server",
                "-dir=" + directory,
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-master.telemetry=false",
                "-master.peers=none",
                "-master.volumeSizeLimitMB=64",
                "-volume.max=32",
                "-volume.minFreeSpace=0",
                "-filer.localSocket=" + directory.resolve("filer.sock"),
                "-s3",
                "-s3.config=" + identities,
                "-s3.localSocket=" + directory.resolve("s3.sock"),
                "-s3.port.iceberg=0"));
    for (int at = 0; at < SERVICES.size(); at++) {
      command.add("-" + SERVICES.get(at) + ".port=" + ports.get(2 * at));
      command.add("-" + SERVICES.get(at) + ".port.grpc=" + ports.get(2 * at + 1));
    }
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("output.log").toFile());
    builder.environment().clear();
    builder.environment().put("HOME", directory.toString());
    this.server = builder.start();
    Runtime.getRuntime().addShutdownHook(new Thread(server::destroyForcibly));
    try (S3Client client =
        Clients.create(S3Settings.read(key -> Optional.ofNullable(settings(port()).get(key))))) {
      Waiting.until("SeaweedFS stores an object", Duration.ofSeconds(120), () -> probe(client));
    } catch (RuntimeException | AssertionError e) {
      close();
      throw new AssertionError(Files.readString(directory.resolve("output.log")), e);
    }
  }

  private Optional<Boolean> probe(S3Client client) {
    if (!server.isAlive()) {
      throw new IllegalStateException("SeaweedFS has ended");
    }
    try {
      if (client.listBuckets().buckets().isEmpty()) {
        client.createBucket(create -> create.bucket(BUCKET));
      }
      client.putObject(put -> put.bucket(BUCKET).key("_probe"), RequestBody.fromString("probe"));
      return Optional.of(true);
    } catch (SdkException notYet) {
      return Optional.empty();
    }
  }

  int port() {
    return ports.get(0);
  }

  /** Returns a value for each setting, so that none is looked for elsewhere. */
  static Map<String, String> settings(int port) {
    return new HashMap<>(
        Map.of(
            "troupe.s3.endpoint", "http://127.0.0.1:" + port,
            "troupe.s3.region", "us-east-1",
            "troupe.s3.path-style", "on",
            "troupe.s3.access-key-id", KEY_ID,
            "troupe.s3.secret-access-key", SECRET,
            "troupe.s3.default-credentials", "off",
            "troupe.s3.timeout-seconds", "20",
            "troupe.s3.max-attempts", "3"));
  }

  @Override
  public void close() {
    server.destroyForcibly().onExit().join();
  }
}

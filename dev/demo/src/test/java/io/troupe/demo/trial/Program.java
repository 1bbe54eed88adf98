package io.troupe.demo.trial;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A server from Debian's packages that a test runs on loopback, and ends with all its children. */
final class Program implements AutoCloseable {
  static final ObjectMapper MAPPER = new ObjectMapper();
  static final Duration TIMEOUT = Duration.ofMinutes(2);

  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private final Process process;

  Program(Path log, String name, String... arguments) throws IOException {
    this.process = command(name, arguments).redirectOutput(log.toFile()).start();
  }

  /** Returns where a program is, or fails and says what to install. */
  static Path find(String name) {
    return Stream.of(String.valueOf(System.getenv("PATH")).split(File.pathSeparator))
        .map(directory -> Path.of(directory, name))
        .filter(Files::isExecutable)
        .findFirst()
        .orElseThrow(() ->
            new AssertionError(
                name + " is not on the PATH: apt install chromium chromium-driver prometheus"));
  }

  /** Runs a program to its end, which must be good, and returns what it has printed. */
  static String run(String input, String name, String... arguments) throws IOException {
    Process process = command(name, arguments).start();
    try (var in = process.getOutputStream()) {
      in.write(input.getBytes(UTF_8));
    }
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.onExit().join().exitValue()).as(output).isZero();
    return output;
  }

  private static ProcessBuilder command(String name, String... arguments) {
    List<String> words =
        Stream.concat(Stream.of(find(name).toString()), Stream.of(arguments)).toList();
    return new ProcessBuilder(words).redirectErrorStream(true);
  }

  static HttpResponse<String> send(String method, URI url, String body, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(url).timeout(TIMEOUT).method(method, BodyPublishers.ofString(body));
    if (headers.length > 0) {
      request.headers(headers);
    }
    return CLIENT.sendAsync(request.build(), BodyHandlers.ofString()).join();
  }

  static boolean answers(URI url) {
    return CLIENT
        .sendAsync(HttpRequest.newBuilder(url).timeout(TIMEOUT).build(), BodyHandlers.discarding())
        .handle((response, failure) -> failure == null && response.statusCode() == 200)
        .join();
  }

  /** Returns the JSON of a response with status 200. */
  static JsonNode json(HttpResponse<String> response) {
    assertThat(response.statusCode()).as("%s: %s", response.uri(), response.body()).isEqualTo(200);
    try {
      return MAPPER.readTree(response.body());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    List<ProcessHandle> all =
        Stream.concat(process.descendants(), Stream.of(process.toHandle())).toList();
    all.forEach(ProcessHandle::destroyForcibly);
    process.onExit().join();
  }
}

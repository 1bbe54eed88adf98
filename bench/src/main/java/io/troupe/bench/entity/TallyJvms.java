package io.troupe.bench.entity;

import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.Nodes;
import io.troupe.testkit.multijvm.FreePorts;
import io.troupe.testkit.multijvm.JvmGroup;
import io.troupe.testkit.multijvm.TrialFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;

/** Three JVMs that each run a {@link TallyNode}, and the client of their HTTP handlers. */
final class TallyJvms implements AutoCloseable {
  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();
  private final List<Integer> httpPorts = FreePorts.take(ClusterSpec.NODES);
  private final JvmGroup jvms;

  /** Starts the JVMs with these options. */
  TallyJvms(ShardingContestant contestant, ClusterSpec spec, List<String> options) {
    this(contestant, spec, ForkedJvm.CLASS_PATH, options);
  }

  TallyJvms(
      ShardingContestant contestant, ClusterSpec spec, String classPath, List<String> options) {
    this.jvms =
        Nodes.inJvms(
            spec,
            classPath,
            TallyNode.class,
            node -> {
              List<String> own = new ArrayList<>(options);
              own.add("-D" + TallyNode.CONTESTANT + "=" + contestant);
              own.add("-D" + TallyNode.HTTP_PORT + "=" + httpPorts.get(node));
              return own;
            });
  }

  JvmGroup jvms() {
    return jvms;
  }

  /**
   * Has a node carry out a command, and returns the numbers that it answers.
   *
   * @throws UncheckedIOException if the node does not listen
   * @throws IllegalStateException if the command has failed
   */
  long[] ask(int node, String command, Object argument) {
    try {
      URI uri =
          new URI(
              "http",
              null,
              ClusterSpec.HOST,
              httpPorts.get(node),
              "/" + command,
              "" + argument,
              null);
      HttpResponse<String> answer =
          http.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
      if (answer.statusCode() != 200) {
        throw new IllegalStateException(command + ": " + answer.body());
      }
      return answer.body().replace(' ', '\n').lines().mapToLong(Long::parseLong).toArray();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TrialFailure("interrupted");
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException(e);
    }
  }

  @Override
  public void close() {
    jvms.close();
  }
}

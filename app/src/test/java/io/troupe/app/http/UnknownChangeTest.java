package io.troupe.app.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.troupe.actors.MembersChangeException;
import io.troupe.app.cli.TroupeCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletionException;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.junit.jupiter.api.Test;

/** The way of a failed change of members to the operator: status code, text and exit code. */
class UnknownChangeTest {
  private final StringWriter text = new StringWriter();

  @Test
  void a_refused_change_is_409_and_exits_with_1() throws IOException {
    HttpResponse response = responseTo(new MembersChangeException.Refused("no room"));

    assertThat(response.status().intValue()).isEqualTo(409);
    assertThat(drain(answering(response))).isEqualTo(1);
    assertThat(text.toString()).contains("no room").doesNotContain("may have");
  }

  @Test
  void an_unknown_change_is_504_and_exits_with_4() throws IOException {
    HttpResponse response = responseTo(new MembersChangeException.Unknown("no quorum"));

    assertThat(response.status().intValue()).isEqualTo(504);
    assertThat(drain(answering(response))).isEqualTo(4);
    assertThat(text.toString()).contains("may have happened", "no quorum");
  }

  @Test
  void a_change_whose_answer_is_lost_exits_with_4() throws IOException {
    assertThat(drain(exchange -> exchange.close())).isEqualTo(4);
    assertThat(text.toString()).contains("may have happened");
  }

  private static HttpResponse responseTo(MembersChangeException failure) {
    return Problem.notChanged("Nothing changed", new CompletionException(failure));
  }

  private static HttpHandler answering(HttpResponse response) {
    byte[] body = ((HttpEntity.Strict) response.entity()).getData().utf8String().getBytes(UTF_8);
    return exchange -> {
      exchange.sendResponseHeaders(response.status().intValue(), body.length);
      exchange.getResponseBody().write(body);
      exchange.close();
    };
  }

  private int drain(HttpHandler node) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    server.createContext("/", node);
    server.start();
    try {
      PrintWriter out = new PrintWriter(text, true);
      String at = "http://127.0.0.1:" + server.getAddress().getPort();
      return TroupeCommand.run(out, out, "shards", "drain", "node-3", "--at", at);
    } finally {
      server.stop(0);
    }
  }
}

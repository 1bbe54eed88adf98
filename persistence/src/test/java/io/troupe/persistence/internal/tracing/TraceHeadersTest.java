package io.troupe.persistence.internal.tracing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class TraceHeadersTest {
  private static final String TOO_LONG = "x".repeat(TraceHeaders.MAX_BYTES);

  @Test
  void headers_keep_their_bytes() {
    Map<String, String> headers = Map.of("a", "1:2", "baggage", "k=ä");
    byte[] bytes = "a:1:2\nbaggage:k=ä\n".getBytes(UTF_8);

    assertThat(TraceHeaders.write(headers)).isEqualTo(bytes);
    assertThat(TraceHeaders.read(bytes)).isEqualTo(headers);
  }

  @Test
  void a_header_that_cannot_travel_costs_only_itself() {
    byte[] bytes = TraceHeaders.write(Map.of("long", TOO_LONG, "broken", "1\nb:2", "a", "1"));

    assertThat(TraceHeaders.read(bytes)).isEqualTo(Map.of("a", "1"));
  }

  @Test
  void other_bytes_are_no_headers() {
    assertThat(TraceHeaders.read(new byte[] {-1, 0, '\n', ':'})).isEmpty();
    assertThat(TraceHeaders.read(("a:" + TOO_LONG).getBytes(UTF_8))).isEmpty();
  }
}

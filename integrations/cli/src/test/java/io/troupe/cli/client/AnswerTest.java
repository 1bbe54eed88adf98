package io.troupe.cli.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import org.junit.jupiter.api.Test;

class AnswerTest {
  private static final NodeAddress NODE = new NodeAddress("http://127.0.0.1:7626");
  private static final Request DOCTOR = Request.get("/doctor");

  @Test
  void a_node_that_lacks_a_route_may_run_an_earlier_release() {
    JsonNode problem =
        JsonNodeFactory.instance
            .objectNode()
            .put("title", "No such path")
            .put("detail", "/troupe/doctor is not served here");

    assertThatThrownBy(() -> new Answer(NODE, 404, problem).orFail(DOCTOR))
        .hasMessageContainingAll("/troupe/doctor", "earlier release", "--at")
        .hasMessageNotContaining("not as Troupe does");
  }

  @Test
  void another_server_is_not_taken_for_a_node() {
    assertThatThrownBy(() -> new Answer(NODE, 404, MissingNode.getInstance()).orFail(DOCTOR))
        .hasMessageContaining("not as Troupe does");
  }
}

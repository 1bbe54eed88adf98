package io.troupe.management.internal.routes;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.MembersChangeException;
import io.troupe.management.spi.Problem;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class GroupRoutesTest {
  @Test
  void a_refused_change_is_409() {
    Problem problem =
        GroupRoutes.problemOf(new CompletionException(new MembersChangeException.Refused("no")));

    assertThat(problem.status()).isEqualTo(409);
    assertThat(problem.outcome()).isEqualTo("refused");
  }

  @Test
  void an_unknown_change_is_504() {
    Problem problem = GroupRoutes.problemOf(new MembersChangeException.Unknown("no quorum"));

    assertThat(problem.status()).isEqualTo(504);
    assertThat(problem.outcome()).isEqualTo("unknown");
    assertThat(problem.detail()).contains("may have happened", "no quorum");
  }
}

package io.troupe.sharding.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.rows.CallsOfKind;
import io.troupe.sharding.internal.proto.rows.PausedCalls;
import io.troupe.sharding.internal.proto.rows.StoredCalls;
import io.troupe.sharding.internal.shard.machine.rows.CallKinds;
import io.troupe.sharding.ring.Finding;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PausedKindsTest {

  private static StoredCalls.Builder allPausedExcept(String... exceptions) {
    return StoredCalls.newBuilder()
        .setPaused(PausedCalls.newBuilder().setAll(true).addAllExceptions(List.of(exceptions)));
  }

  private static List<String> codes(StoredCalls.Builder shard, String... served) {
    return PausedKinds.problems(List.of(shard.build()), () -> Set.of(served)).stream()
        .map(Finding::code)
        .toList();
  }

  @Test
  void the_pause_of_a_restore_is_a_finding_only_while_it_holds_a_kind_back() {
    StoredCalls.Builder restored = allPausedExcept(CallKinds.RESTORED);

    assertThat(codes(restored)).isEmpty();
    assertThat(codes(restored, "charge")).containsExactly("restored-calls-paused");
    assertThat(codes(restored.addKinds(CallsOfKind.newBuilder().setKind("charge"))))
        .containsExactly("restored-calls-paused");
    assertThat(codes(allPausedExcept(CallKinds.RESTORED, "mail"), "mail")).isEmpty();
    assertThat(codes(allPausedExcept(CallKinds.RESTORED, "mail"), "mail", "charge"))
        .containsExactly("restored-calls-paused");
  }

  @Test
  void the_pause_of_an_operator_is_only_named() {
    assertThat(codes(allPausedExcept(), "charge")).containsExactly("calls-paused");
  }
}

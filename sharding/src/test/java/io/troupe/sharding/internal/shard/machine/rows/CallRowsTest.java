package io.troupe.sharding.internal.shard.machine.rows;

import static io.troupe.sharding.internal.shard.machine.CallCommands.call;
import static io.troupe.sharding.internal.shard.machine.CallCommands.giveUp;
import static io.troupe.sharding.internal.shard.machine.CallCommands.outcome;
import static io.troupe.sharding.internal.shard.machine.Commands.erase;
import static io.troupe.sharding.internal.shard.machine.Commands.eraseBelowLevel6;
import static io.troupe.sharding.internal.shard.machine.Commands.object;
import static io.troupe.sharding.internal.shard.machine.Commands.request;
import static io.troupe.sharding.internal.shard.machine.RowCommands.TIME;
import static io.troupe.sharding.internal.shard.machine.RowCommands.cancel;
import static io.troupe.sharding.internal.shard.machine.RowCommands.delivered;
import static io.troupe.sharding.internal.shard.machine.RowCommands.deliveriesOf;
import static io.troupe.sharding.internal.shard.machine.RowCommands.rows;
import static io.troupe.sharding.internal.shard.machine.RowCommands.send;
import static io.troupe.sharding.internal.shard.machine.RowCommands.timer;
import static io.troupe.sharding.internal.shard.machine.RowCommands.writeRows;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.rows.CallsOfKind;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.DropDelivery;
import io.troupe.sharding.internal.proto.rows.PauseCalls;
import io.troupe.sharding.internal.proto.rows.TimerChange;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.shard.machine.OneShard;
import io.troupe.sharding.internal.shard.machine.records.WaitingDeliveries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A shard stores calls as timers, whose requests give way to their outcomes. */
class CallRowsTest {
  private static final Path GOLDEN = Path.of("src/test/resources/golden/shard-level-5-calls.txt");
  private static final String ANNA = "Account|anna";

  private final OneShard shard;

  /** The bytes of each command, and of the rows after it. */
  private final List<String> bytes = new ArrayList<>();

  private long requests;

  CallRowsTest(@TempDir Path directory) throws IOException {
    shard = new OneShard(directory, 7);
  }

  @AfterEach
  void close() {
    shard.close();
  }

  private List<Delivery> apply(Command command) {
    requests++;
    assertThat(shard.apply(request(1, requests, requests, command)).hasDone()).isTrue();
    List<Delivery> rows = deliveriesOf(shard, ANNA);
    bytes.add("command " + HexFormat.of().formatHex(command.toByteArray()));
    rows.forEach(row -> bytes.add("row " + HexFormat.of().formatHex(row.toByteArray())));
    return rows;
  }

  private List<Delivery> change(TimerChange... changes) {
    return apply(writeRows(ANNA, rows().addAllTimers(List.of(changes))));
  }

  private static Command failed(DeliveryId id, boolean isAfterGivingUp) {
    Command.Builder command = Command.newBuilder();
    command
        .getEndAttemptsBuilder()
        .addFailedBuilder()
        .setId(id)
        .setNextAttempt(TIME + 900)
        .setWhy("500")
        .getPauseBuilder()
        .setSince(TIME)
        .setUnusableInRun(3)
        .setIsAfterGivingUp(isAfterGivingUp);
    return command.build();
  }

  private long nextAttempt() {
    return shard.link().deliveries().nextAttempt();
  }

  /** {@code -Dtests.golden.write=true} writes the file if it is missing. */
  @Test
  void giving_up_ends_a_pause_and_the_first_outcome_stays_and_all_keeps_its_bytes()
      throws IOException {
    DeliveryId id = change(call("pay", true)).get(0).getId();
    apply(failed(id, false));
    assertThat(nextAttempt()).isEqualTo(TIME + 900);

    change(giveUp("pay"));
    assertThat(nextAttempt()).isEqualTo(TIME);
    apply(failed(id, false));
    assertThat(nextAttempt()).as("the attempt began before").isEqualTo(TIME);
    apply(failed(id, true));
    assertThat(nextAttempt()).isEqualTo(TIME + 900);

    List<Delivery> withOutcome = apply(outcome(id, "first"));
    assertThat(withOutcome.get(0).getCommand()).isEqualTo(object("first"));
    assertThat(shard.link().deliveries().failing()).isZero();
    assertThat(apply(outcome(id, "second"))).isEqualTo(withOutcome);
    assertThat(apply(failed(id, true))).isEqualTo(withOutcome);
    assertThat(change(giveUp("pay"))).isEqualTo(withOutcome);
    assertBytesAre(GOLDEN);
  }

  private void assertBytesAre(Path golden) throws IOException {
    if (Boolean.getBoolean("tests.golden.write") && Files.notExists(golden)) {
      Files.write(golden, bytes);
    }
    assertThat(bytes).isEqualTo(Files.readAllLines(golden));
  }

  private void pause(String kind, boolean resumes) {
    PauseCalls.Builder pause = PauseCalls.newBuilder().setKind(kind).setResumes(resumes);
    apply(Command.newBuilder().setPauseCalls(pause).build());
    bytes.add("calls " + HexFormat.of().formatHex(shard.link().calls().toByteArray()));
  }

  private List<Delivery> steer(DeliveryId id, DropDelivery.Action action) {
    DropDelivery.Builder which =
        DropDelivery.newBuilder().setPersistenceId(ANNA).setNumber(id.getNumber());
    return apply(Command.newBuilder().setDropDelivery(which.setAction(action)).build());
  }

  @Test
  void an_operator_pauses_retries_and_fails_only_calls_and_all_keeps_its_bytes()
      throws IOException {
    List<Delivery> both = change(call("pay", true), timer("ring", TIME + 5_000));
    DeliveryId id = both.get(0).getId();
    assertThat(steer(both.get(1).getId(), DropDelivery.Action.FAIL)).isEqualTo(both);
    apply(failed(id, false));

    pause("", false);
    steer(id, DropDelivery.Action.RETRY);
    assertThat(nextAttempt()).isEqualTo(TIME + 900);
    pause("charge", true);
    assertThat(CallKinds.isPaused(shard.link().calls().getPaused(), "mail")).isTrue();
    assertThat(steer(id, DropDelivery.Action.RETRY).get(0).getCall().hasPause()).isFalse();
    assertThat(nextAttempt()).isEqualTo(TIME);
    assertThat(shard.link().calls().getKindsList())
        .containsExactly(
            CallsOfKind.newBuilder().setKind("charge").setWaiting(1).setFailing(1).build());

    assertThat(steer(id, DropDelivery.Action.FAIL).get(0)).matches(CallRows::isGivenUp);
    List<Delivery> ended = apply(outcome(id, "failed"));
    assertThat(steer(id, DropDelivery.Action.FAIL)).isEqualTo(ended);
    assertThat(shard.link().calls().getKinds(0).getFailing()).isZero();
    apply(eraseBelowLevel6(ANNA));
    assertThat(shard.link().calls().getKindsList()).isEmpty();
    assertBytesAre(GOLDEN.resolveSibling("shard-level-5-steering.txt"));
  }

  private long oldestReported() {
    return shard.link().reportedDeliveries().oldestDue();
  }

  @Test
  void paused_calls_are_not_overdue_and_hide_nothing_that_is() {
    TimerChange.Builder large = call("large", true).toBuilder().setCommand(object("x".repeat(600)));
    apply(failed(change(large.build()).get(0).getId(), false));
    change(IntStream.range(0, 700).mapToObj(i -> call("c" + i, true)).toArray(TimerChange[]::new));

    pause("charge", false);
    assertThat(oldestReported()).isEqualTo(WaitingDeliveries.NEVER);
    change(timer("ring", TIME + 5_000));
    assertThat(oldestReported()).isEqualTo(TIME + 5_000);
    apply(writeRows(ANNA, rows().setTime(TIME + 9).addSends(send("Account|ben", "hello"))));
    assertThat(oldestReported()).isEqualTo(TIME + 9);
    assertThat(shard.link().oldestDelivery().orElseThrow().getId().hasReceiver()).isTrue();
    shard.restartMachine();
    assertThat(oldestReported()).isEqualTo(TIME + 9);

    change(giveUp("c5"));
    assertThat(oldestReported()).as("no pause holds it").isEqualTo(TIME);
    change(cancel("c5"));
    assertThat(oldestReported()).isEqualTo(TIME + 9);
    pause("charge", true);
    assertThat(oldestReported()).isEqualTo(TIME);
  }

  @Test
  void only_a_call_that_awaits_no_outcome_ends_without_a_write_of_its_entity() {
    List<Delivery> all = change(call("a", false), call("b", true), timer("c", TIME));

    assertThat(apply(delivered(all))).isEqualTo(all.subList(1, 3));
  }

  @Test
  void a_late_outcome_changes_no_call_that_has_taken_the_name_and_an_erasure_removes_calls() {
    DeliveryId first = change(call("pay", true)).get(0).getId();
    List<Delivery> later = change(call("pay", true), timer("ring", TIME));

    assertThat(apply(outcome(first, "late"))).isEqualTo(later);
    assertThat(change(giveUp("ring"), giveUp("unknown"))).isEqualTo(later);
    assertThat(apply(erase(ANNA))).isEmpty();
    assertThat(apply(outcome(later.get(0).getId(), "late"))).isEmpty();
  }

  @Test
  void an_outcome_that_comes_after_an_erasure_has_the_log_scrubbed_again() {
    DeliveryId id = change(call("pay", true)).get(0).getId();
    apply(erase(ANNA));
    shard.link().erasedTraces().droppedUpTo(Long.MAX_VALUE);

    apply(outcome(id, "anna's receipt"));

    assertThat(shard.link().erasedTraces().exist()).isTrue();
  }
}

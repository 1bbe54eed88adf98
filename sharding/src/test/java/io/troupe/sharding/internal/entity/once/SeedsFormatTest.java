package io.troupe.sharding.internal.entity.once;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.entity.Keying;
import io.troupe.sharding.internal.proto.rows.Call;
import io.troupe.sharding.internal.proto.rows.CallOutcome;
import io.troupe.sharding.internal.proto.rows.CallPause;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.NewSend;
import io.troupe.sharding.internal.proto.rows.Rows;
import io.troupe.sharding.internal.proto.rows.TimerChange;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.shard.machine.rows.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import troupe.shaded.protobuf.ByteString;
import troupe.shaded.protobuf.MessageLite;

class SeedsFormatTest {
  private static final ByteString SEED = ByteString.copyFromUtf8("s");

  /** A release that derived other values would charge again after a restore. */
  @Test
  void the_fields_of_seeds_and_groups_and_all_that_is_derived_keep_their_bytes()
      throws IOException {
    Stream<ByteString> fields =
        Stream.<MessageLite.Builder>of(
                NewSend.newBuilder().setSeed(SEED),
                TimerChange.newBuilder().setSeed(SEED),
                CallOutcome.newBuilder().setSeed(SEED),
                Delivery.newBuilder().setSeed(SEED),
                Call.newBuilder().setGroup("g"),
                CallPause.newBuilder().setWithoutAttempt(1).setNamedPauses(2),
                Keying.newBuilder().setSeed(SEED).setPauseMillis(3))
            .map(it -> it.build().toByteString());
    Delivery.Builder old = Delivery.newBuilder().setDue(9);
    old.getIdBuilder().setPersistenceId("A|b").setNumber(7);
    Rows.Builder rows = Rows.newBuilder();
    rows.addSendsBuilder().setReceiver("A|b");
    rows.addTimersBuilder().setName("t").setCommand(Serialized.getDefaultInstance());
    WriteSeeds write =
        new WriteSeeds(null, SEED, Seeds.Rule.NAMED); // with a cause, it needs no node
    write.addTo(rows);
    Stream<ByteString> seeds =
        Stream.of(
            Seeds.of(old.build()),
            Seeds.of(old.setCall(Call.newBuilder().setKey("k")).build()),
            Seeds.ofAsk(old.build()),
            rows.getSends(0).getSeed(),
            rows.getTimers(0).getSeed());

    assertThat(
            Stream.concat(
                Stream.concat(fields, seeds).map(it -> HexFormat.of().formatHex(it.toByteArray())),
                Stream.of(write.keyOfCall("charge"), write.keyOfCall("charge"))))
        .isEqualTo(Files.readAllLines(Path.of("src/test/resources/golden/deliveries-level-6.txt")));
  }

  @Test
  void the_order_of_effects_and_all_that_a_seed_of_level_7_derives_keep_their_bytes()
      throws IOException {
    List<String> golden =
        Files.readAllLines(Path.of("src/test/resources/golden/deliveries-level-7.txt"));

    assertThat(effectsOf("b", "a", "c")).isEqualTo(golden);
    assertThat(effectsOf("c", "b", "a")).isEqualTo(golden);
  }

  /** Each payload begins with a random UUID. */
  private static List<String> effectsOf(String... customers) {
    WriteSeeds write =
        new WriteSeeds(null, ByteString.copyFromUtf8("0123456789abcdef\1"), Seeds.Rule.NAMED);
    Rows.Builder rows = Rows.newBuilder();
    for (String customer : customers) {
      String text = UUID.randomUUID() + " for " + customer;
      Serialized command =
          write.note(
              text, Serialized.newBuilder().setPayload(ByteString.copyFromUtf8(text)).build());
      String key = write.keyOfCall("charge");
      rows.addSendsBuilder().setReceiver("A|" + UUID.randomUUID()).setCommand(command);
      rows.addTimersBuilder().setName("t" + UUID.randomUUID()).setCommand(command);
      rows.addTimersBuilder()
          .setName(key)
          .setCommand(command)
          .setCall(Call.newBuilder().setKind("charge").setKey(key));
    }
    write.addTo(rows);
    assertThat(rows.getTimersList())
        .filteredOn(TimerChange::hasCall)
        .allMatch(it -> it.getName().equals(it.getCall().getKey()));
    return linesOf(rows);
  }

  private static List<String> linesOf(Rows.Builder rows) {
    return Stream.concat(
            rows.getSendsList().stream().map(it -> line("send", it.getCommand(), it.getSeed())),
            rows.getTimersList().stream().map(SeedsFormatTest::line))
        .sorted()
        .toList();
  }

  private static String line(TimerChange timer) {
    if (!timer.hasCall()) {
      return line("timer", timer.getCommand(), timer.getSeed());
    }
    Delivery row = Delivery.newBuilder().setCall(timer.getCall()).setSeed(timer.getSeed()).build();
    return "%s %s %s"
        .formatted(
            line("call", timer.getCommand(), Seeds.of(row)),
            timer.getCall().getKey(),
            HexFormat.of().formatHex(Seeds.ofAsk(row).toByteArray()));
  }

  private static String line(String kind, Serialized command, ByteString seed) {
    String customer = command.getPayload().toStringUtf8().replaceFirst("\\S+", "");
    return kind + customer + " " + HexFormat.of().formatHex(seed.toByteArray());
  }

  @Test
  void all_that_a_seed_of_level_8_derives_keeps_its_bytes_whatever_else_the_write_has()
      throws IOException {
    List<String> golden =
        Files.readAllLines(Path.of("src/test/resources/golden/deliveries-level-8.txt"));

    assertThat(namedEffectsOf("b", "a", "c")).isEqualTo(golden);
    assertThat(namedEffectsOf("c", "b")).hasSize(9).isSubsetOf(golden);
  }

  /** Each customer gets two sends, a timer and a call. One further call has no name. */
  private static List<String> namedEffectsOf(String... customers) {
    WriteSeeds write =
        new WriteSeeds(null, ByteString.copyFromUtf8("0123456789abcdef\2"), Seeds.Rule.SORTED);
    Rows.Builder rows = Rows.newBuilder();
    for (String customer : customers) {
      for (String text : List.of("tip " + customer, "fee " + customer)) {
        rows.addSendsBuilder().setReceiver("A|" + customer).setCommand(noted(write, text));
      }
      rows.addTimersBuilder().setName("t" + customer).setCommand(noted(write, customer));
      rows.addTimersBuilder()
          .setName("c" + customer)
          .setCommand(noted(write, customer))
          .setCall(Call.newBuilder().setKind("charge").setKey(write.keyOfCall("charge")));
    }
    String key = write.keyOfCall("charge");
    rows.addTimersBuilder()
        .setName(key)
        .setCommand(noted(write, "unnamed"))
        .setCall(Call.newBuilder().setKind("charge").setKey(key));
    write.addTo(rows);
    return linesOf(rows);
  }

  private static Serialized noted(WriteSeeds write, String text) {
    ByteString payload = ByteString.copyFromUtf8("for " + text);
    return write.note(text, Serialized.newBuilder().setPayload(payload).build());
  }

  @Test
  void a_timer_of_an_earlier_level_keeps_its_seed_when_an_import_gives_it_another_number() {
    String seed = seedOfTimer("A|b", "renew", 9, 7);

    assertThat(seedOfTimer("A|b", "renew", 9, 1))
        .isEqualTo(seed)
        .isEqualTo("04a8a78d853f8947c20308b409e79444");
    assertThat(seed)
        .isNotIn(
            seedOfTimer("A|c", "renew", 9, 7),
            seedOfTimer("A|b", "other", 9, 7),
            seedOfTimer("A|b", "renew", 10, 7),
            seedOfTimer("A|br", "enew", 9, 7));
  }

  @Test
  void a_send_of_an_earlier_level_that_gets_the_number_of_another_does_not_get_its_seed() {
    assertThat(seedOfSend("B|a", "pay"))
        .isNotIn(seedOfSend("B|b", "pay"), seedOfSend("B|a", "tip"));
  }

  private static String seedOfSend(String receiver, String command) {
    Delivery.Builder send = Delivery.newBuilder().setDue(9);
    send.getIdBuilder().setPersistenceId("A|b").setReceiver(receiver).setNumber(7);
    send.getCommandBuilder().setPayload(ByteString.copyFromUtf8(command));
    return HexFormat.of().formatHex(Seeds.of(send.build()).toByteArray());
  }

  private static String seedOfTimer(String entity, String name, long due, long number) {
    Delivery.Builder timer = Delivery.newBuilder().setDue(due);
    timer.getIdBuilder().setPersistenceId(entity).setTimer(name).setNumber(number);
    return HexFormat.of().formatHex(Seeds.of(timer.build()).toByteArray());
  }
}

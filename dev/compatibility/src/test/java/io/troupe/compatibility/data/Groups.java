package io.troupe.compatibility.data;

import static io.troupe.compatibility.data.Systems.await;
import static io.troupe.compatibility.data.Systems.get;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.Codec;
import io.troupe.actors.Decision;
import io.troupe.actors.Group;
import io.troupe.actors.Outcome;
import io.troupe.actors.RegisterOutcome;
import io.troupe.actors.RegisterSpec;
import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.ReplicatedRegister;
import io.troupe.actors.Synod;
import io.troupe.actors.SynodSpec;
import io.troupe.actors.Troupe;
import io.troupe.app.kv.Condition;
import io.troupe.app.kv.Key;
import io.troupe.app.kv.KeyValueMachine;
import io.troupe.app.kv.KvCodec;
import io.troupe.app.kv.KvCommand;
import io.troupe.app.kv.KvQuery;
import io.troupe.app.kv.KvReply;
import io.troupe.compatibility.data.Scenario.Engine;
import io.troupe.protocols.Bytes;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Three nodes with registers, a synod, and two groups of the demo's key-value store. Group {@code
 * kv} has taken snapshots, and {@code young} has none. Node 3 has installed a leader's snapshot,
 * and lacks the last writes of both groups.
 */
final class Groups {
  static final String SETTINGS =
      """
      pekko.actor.provider = remote
      troupe {
        groups.kv.voters = [node-1, node-2, node-3]
        groups.young.voters = [node-1, node-2, node-3]
        registers.seats.members = [node-1, node-2, node-3]
        synods.colour.members = [node-1, node-2, node-3]
        raft { snapshot-after-bytes = 8 KiB, retained-bytes = 2 KiB }
      }
      """;

  static final int KEYS = 150;
  private static final int YOUNG_KEYS = 5;

  /** The handles of one node. */
  record Node(
      Group<KvCommand, KvQuery, KvReply> kv,
      Group<KvCommand, KvQuery, KvReply> young,
      ReplicatedRegister<String> seats,
      Synod<String> colour) {}

  private Groups() {}

  static Node start(Systems systems, int node) {
    return start(systems.start(node));
  }

  static Node start(ActorSystem<?> system) {
    Troupe troupe = Troupe.get(system);
    return new Node(
        troupe.start(group("kv")),
        troupe.start(group("young")),
        troupe.register(RegisterSpec.of("seats", Codec.utf8())),
        troupe.synod(SynodSpec.of("colour", Codec.utf8())));
  }

  private static ReplicatedGroup<KvCommand, KvQuery, KvReply> group(String name) {
    return ReplicatedGroup.of(
        name, KeyValueMachine::new, KvCodec.commands(), KvCodec.queries(), KvCodec.replies());
  }

  /** The seed says when node 3 is away, and so how long its logs are and where they begin. */
  static void write(Path directory, Engine engine, Random random) {
    Systems systems = new Systems(directory, engine, SETTINGS);
    Node first = start(systems, 1);
    start(systems, 2);
    Node third = start(systems, 3);
    change(first.seats(), "1a", old -> Optional.of("Ada"));
    change(first.seats(), "1b", old -> Optional.of("Bob"));
    change(first.seats(), "1b", old -> Optional.empty());
    assertThat(propose(first.colour(), "green")).isEqualTo("green");
    int leaves = 1 + random.nextInt(20);
    int returns = 70 + random.nextInt(20);
    int leavesAgain = returns + random.nextInt(KEYS - returns);
    put(first.young(), 0, 2);
    put(first.kv(), 0, leaves);
    awaitKey(third.young(), 1);
    awaitKey(third.kv(), leaves - 1);
    systems.stop(3);
    put(first.kv(), leaves, returns);
    third = start(systems, 3);
    put(first.kv(), returns, leavesAgain);
    awaitKey(third.kv(), leavesAgain - 1);
    systems.stop(3);
    put(first.kv(), leavesAgain, KEYS);
    put(first.young(), 2, YOUNG_KEYS);
    writeConditionally(first.kv());
    change(first.seats(), "2a", old -> Optional.of("Cy"));
    assertThat(get(first.kv().status()).snapshotIndex()).isPositive();
  }

  /** Of these commands, only those take effect that leave "taken" and nothing under "gone". */
  private static void writeConditionally(Group<KvCommand, KvQuery, KvReply> kv) {
    Key taken = new Key("taken");
    write(kv, new KvCommand.Put(taken, bytes("first"), new Condition.Absent()));
    long version = ((KvReply.Found) read(kv, taken)).version();
    write(kv, new KvCommand.Put(taken, bytes("second"), new Condition.AtVersion(version)));
    write(kv, new KvCommand.Put(taken, bytes("stale"), new Condition.AtVersion(version)));
    write(kv, new KvCommand.Put(taken, bytes("again"), new Condition.Absent()));
    write(kv, new KvCommand.Put(new Key("gone"), bytes("soon"), new Condition.Always()));
    write(kv, new KvCommand.Delete(new Key("gone"), new Condition.Present()));
    write(kv, new KvCommand.Put(new Key("gone"), bytes("never"), new Condition.Present()));
  }

  /** A majority with the node that is behind must be enough for the groups. */
  static void check(Path directory, Engine engine) {
    try (Systems systems = new Systems(directory, engine, SETTINGS)) {
      Node third = start(systems, 3);
      Node second = start(systems, 2);
      checkGroups(third);
      put(third.kv(), KEYS, 2 * KEYS);
      put(third.young(), YOUNG_KEYS, YOUNG_KEYS + 1);

      Node first = start(systems, 1);
      for (Node node : List.of(first, second, third)) {
        awaitKey(node.kv(), 2 * KEYS - 1);
        awaitKey(node.young(), YOUNG_KEYS);
      }
      assertThat(change(third.seats(), "1a", old -> old)).contains("Ada");
      assertThat(change(third.seats(), "1b", old -> old)).isEmpty();
      assertThat(change(third.seats(), "2a", old -> old)).contains("Cy");
      assertThat(propose(third.colour(), "red")).isEqualTo("green");
    }
  }

  static void checkGroups(Node node) {
    for (int i = 0; i < KEYS; i++) {
      assertThat(((KvReply.Found) read(node.kv(), key(i))).value()).isEqualTo(value(i));
    }
    for (int i = 0; i < YOUNG_KEYS; i++) {
      assertThat(((KvReply.Found) read(node.young(), key(i))).value()).isEqualTo(value(i));
    }
    assertThat(((KvReply.Found) read(node.kv(), new Key("taken"))).value())
        .isEqualTo(bytes("second"));
    assertThat(read(node.kv(), new Key("gone"))).isInstanceOf(KvReply.NotFound.class);
  }

  /** Stores a key in a group and as a register. It repeats both until they are acknowledged. */
  static void note(Node node, String key) {
    write(node.kv(), new KvCommand.Put(new Key(key), bytes(key), new Condition.Always()));
    change(node.seats(), key, old -> Optional.of(key));
  }

  static boolean hasNoted(Node node, String key) {
    return read(node.kv(), new Key(key)) instanceof KvReply.Found
        && change(node.seats(), key, old -> old).isPresent();
  }

  static Key key(int number) {
    return new Key("key-" + number);
  }

  private static Bytes value(int number) {
    return bytes(number + "v".repeat(200));
  }

  private static Bytes bytes(String text) {
    return Bytes.wrap(text.getBytes(UTF_8));
  }

  static void put(Group<KvCommand, KvQuery, KvReply> group, int from, int to) {
    for (int i = from; i < to; i++) {
      write(group, new KvCommand.Put(key(i), value(i), new Condition.Always()));
    }
  }

  static void awaitKey(Group<KvCommand, KvQuery, KvReply> replica, int number) {
    await(
        "the replica has " + key(number),
        () ->
            committed(() -> replica.readLocal(new KvQuery.Get(key(number))))
                instanceof KvReply.Found);
  }

  private static void write(Group<KvCommand, KvQuery, KvReply> group, KvCommand command) {
    committed(() -> group.write(command));
  }

  private static KvReply read(Group<KvCommand, KvQuery, KvReply> group, Key key) {
    return committed(() -> group.read(new KvQuery.Get(key)));
  }

  private static KvReply committed(Supplier<CompletionStage<Outcome<KvReply>>> request) {
    return Waiting.until(
        "an answer of the group",
        Systems.TIMEOUT,
        () ->
            get(request.get()) instanceof Outcome.Committed<KvReply> committed
                ? Optional.of(committed.reply())
                : Optional.empty());
  }

  private static Optional<String> change(
      ReplicatedRegister<String> seats, String key, UnaryOperator<Optional<String>> change) {
    return Waiting.until(
        "an answer of the register",
        Systems.TIMEOUT,
        () ->
            get(seats.change(key, change)) instanceof RegisterOutcome.Committed<String> committed
                ? Optional.of(committed.after())
                : Optional.empty());
  }

  private static String propose(Synod<String> synod, String value) {
    return Waiting.until(
        "a decision",
        Systems.TIMEOUT,
        () ->
            get(synod.propose(value)) instanceof Decision.Chosen<String> chosen
                ? Optional.of(chosen.value())
                : Optional.empty());
  }
}

package io.troupe.sharding.internal.shard.machine.storage;

import static io.troupe.sharding.internal.shard.machine.Commands.checkpoint;
import static io.troupe.sharding.internal.shard.machine.Commands.claim;
import static io.troupe.sharding.internal.shard.machine.Commands.report;
import static io.troupe.sharding.internal.shard.machine.Commands.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.JournalException;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.shard.machine.Commands.Writer;
import io.troupe.sharding.internal.shard.machine.OneShard;
import io.troupe.sharding.internal.shard.machine.RandomCommands;
import io.troupe.sharding.internal.shard.machine.ReplicaLink;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three replicas apply one log, and compare what they have made of it. */
class DigestTest {
  private static final Writer WRITER = new Writer("writer", 1);
  private static final List<String> NODES = List.of("a", "b", "c");

  private final Map<String, OneShard> replicas = new LinkedHashMap<>();
  private long requests;

  DigestTest(@TempDir Path directory) throws IOException {
    for (String node : NODES) {
      replicas.put(node, new OneShard(directory.resolve(node), 3));
    }
  }

  @AfterEach
  void close() {
    replicas.values().forEach(OneShard::close);
  }

  private Command numbered(Command command) {
    requests++;
    return request(1, requests, requests, command);
  }

  /** Returns the nodes whose replica stops at this command. */
  private List<String> commit(Command command) {
    List<String> stopped = new ArrayList<>();
    replicas.forEach((node, replica) -> {
      try {
        replica.apply(command);
      } catch (JournalException.Damaged e) {
        stopped.add(node);
      }
    });
    return stopped;
  }

  private List<String> compare(String... reporting) {
    commit(numbered(checkpoint(NODES.toArray(String[]::new))));
    List<String> stopped = new ArrayList<>();
    for (String node : reporting) {
      ReplicaLink.Status status = replicas.get(node).status();
      stopped.addAll(
          commit(numbered(report(node, status.checkpointIndex(), status.checkpointDigest()))));
    }
    return stopped;
  }

  @Test
  void a_replica_that_has_lost_a_key_and_decides_otherwise_is_stopped_by_the_majority() {
    commit(numbered(WRITER.append("x", 1, 3)));
    replicas.get("a").lose(new ShardKeys(3).stream("x"));
    commit(numbered(claim("x", 1, 1)));
    commit(numbered(WRITER.append("other", 1, 3)));

    assertThat(compare("a", "b")).as("one against one").isEmpty();
    assertThat(compare("b", "b")).as("one that reports twice").isEmpty();
    assertThat(compare("a", "b", "c")).containsExactly("a");
  }

  @Test
  void a_shard_that_has_compared_has_nothing_more_to_compare() {
    commit(numbered(WRITER.append("x", 1, 3)));
    assertThat(replicas.get("a").status().hasChanged()).isTrue();

    compare("a", "b", "c");

    assertThat(replicas.get("a").status().hasChanged()).isFalse();
  }

  @Test
  void replicas_agree_whenever_they_restart_remove_deleted_events_or_get_a_snapshot()
      throws IOException {
    long seed = Long.getLong("seed", 1);
    Random random = new Random(seed);
    OneShard first = replicas.get("a");
    RandomCommands commands = new RandomCommands(seed, first);
    List<Command> sent = new ArrayList<>();

    for (int step = 0; step < 600; step++) {
      for (Command command : commands.next()) {
        sent.add(step < 100 || command.hasPart() ? command : numbered(command));
        commit(sent.get(sent.size() - 1));
      }
      if (!sent.isEmpty() && random.nextInt(5) == 0) {
        commit(sent.get(random.nextInt(sent.size())));
      }
      switch (random.nextInt(60)) {
        case 0 -> replicas.get("b").restart();
        case 1, 2, 3 -> replicas.get("b").freeSpace();
        case 4 -> replicas.get("c").machine().restore(first.machine().freeze().newStream());
        default -> {}
      }
    }
    compare();

    assertThat(replicas.values().stream().map(it -> it.status().checkpointDigest()).distinct())
        .as("seed " + seed)
        .hasSize(1);
  }
}

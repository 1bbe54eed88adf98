package io.troupe.bench.jgroups;

import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.Completion;
import io.troupe.bench.group.AppliedValues;
import io.troupe.bench.group.ReplicatedSystem;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jgroups.JChannel;
import org.jgroups.raft.RaftHandle;

/**
 * Three nodes of jgroups-raft on its TCP stack ({@code jgroups-raft.xml}), with {@code
 * FileBasedLog} and {@code log_use_fsync}. Writes go to the leader through {@code
 * RaftHandle.setAsync}, within the process. It takes a snapshot whenever its log has a megabyte, as
 * it does by default.
 */
public final class JGroupsRaftGroup implements ReplicatedSystem {
  public static final String NAME = "jgroups-raft";

  private static final String STACK = "/io/troupe/bench/jgroups/jgroups-raft.xml";
  private static final String CLUSTER = "bench";
  private static final List<String> NAMES = List.of("node-0", "node-1", "node-2");
  private static final long ELECTION_SECONDS_MAX = 30;

  private final List<Member> members;
  private volatile RaftHandle leader;

  private record Member(JChannel channel, RaftHandle handle, CountingStateMachine machine) {}

  private JGroupsRaftGroup(List<Member> members) {
    this.members = List.copyOf(members);
    this.leader = awaitLeader();
  }

  /** Starts the nodes and waits for a leader. */
  public static JGroupsRaftGroup start(ClusterSpec spec) {
    List<Member> members = new ArrayList<>();
    try {
      for (int node = 0; node < ClusterSpec.NODES; node++) {
        members.add(connect(channel(spec, node)));
      }
    } catch (Exception failed) {
      throw new IllegalStateException("a node of jgroups-raft did not start", failed);
    }
    return new JGroupsRaftGroup(members);
  }

  private static JChannel channel(ClusterSpec spec, int node) throws Exception {
    String hosts =
        spec.ports().stream()
            .map(port -> ClusterSpec.HOST + "[" + port + "]")
            .collect(Collectors.joining(","));
    String filled =
        stack()
            .replace("PORT", String.valueOf(spec.ports().get(node)))
            .replace("HOSTS", hosts)
            .replace("NODE", NAMES.get(node))
            .replace("DIRECTORY", spec.directoryOf(node).toString());
    return new JChannel(new ByteArrayInputStream(filled.getBytes(StandardCharsets.UTF_8)))
        .name(NAMES.get(node));
  }

  private static Member connect(JChannel channel) throws Exception {
    CountingStateMachine machine = new CountingStateMachine();
    RaftHandle handle = new RaftHandle(channel, machine);
    channel.connect(CLUSTER);
    return new Member(channel, handle, machine);
  }

  private static String stack() {
    try (InputStream file = JGroupsRaftGroup.class.getResourceAsStream(STACK)) {
      if (file == null) {
        throw new IllegalStateException(STACK + " is not on the class path");
      }
      return new String(file.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public SortedMap<String, String> settings() {
    SortedMap<String, String> settings = new TreeMap<>();
    settings.put("log", leader.raft().logClass() + ", fsync=" + leader.raft().logUseFsync());
    settings.put("max_log_size", String.valueOf(leader.raft().maxLogSize()));
    return settings;
  }

  @Override
  public void write(byte[] value, Completion completion) {
    try {
      CompletionStage<byte[]> done = leader.setAsync(value, 0, value.length, null);
      done.whenComplete((nothing, failure) -> {
        if (failure == null) {
          completion.succeeded();
        } else {
          unknown(completion, failure);
        }
      });
    } catch (Exception failed) {
      unknown(completion, failed);
    }
  }

  private void unknown(Completion completion, Throwable failure) {
    members.stream()
        .map(Member::handle)
        .filter(RaftHandle::isLeader)
        .findFirst()
        .ifPresent(next -> leader = next);
    completion.unknown(failure.toString());
  }

  @Override
  public List<AppliedValues> applied() {
    return members.stream().map(member -> member.machine().applied()).toList();
  }

  @Override
  public void close() {
    members.forEach(member -> member.channel().close());
  }

  private RaftHandle awaitLeader() {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(ELECTION_SECONDS_MAX);
    while (System.nanoTime() < deadline) {
      for (Member member : members) {
        if (member.handle().isLeader()) {
          return member.handle();
        }
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
    }
    throw new IllegalStateException("no leader of jgroups-raft in " + ELECTION_SECONDS_MAX + " s");
  }
}

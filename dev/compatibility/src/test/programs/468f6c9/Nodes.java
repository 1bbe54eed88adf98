import io.troupe.actors.*;
import io.troupe.actors.spi.*;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Output;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.testkit.multijvm.FreePorts;
import java.nio.file.Path;
import java.util.*;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.*;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Runs a group, a synod and registers on two nodes, in surroundings of its own. */
public final class Nodes extends Program {
  private final Set<String> watched = new ConcurrentSkipListSet<>();

  @Override
  void run(Path directory) throws Exception {
    List<Integer> ports = FreePorts.take(2);
    List<ActorSystem<Void>> systems = new ArrayList<>();
    List<Group<String, String, String>> groups = new ArrayList<>();
    List<Synod<String>> synods = new ArrayList<>();
    List<ReplicatedRegister<String>> registers = new ArrayList<>();
    for (int node = 0; node < 2; node++) {
      String settings =
          """
          pekko.actor.provider = remote
          pekko.remote.warn-about-direct-use = off
          pekko.remote.artery.canonical.port = %d
          troupe.gateway.contact-points = ["pekko://nodes@127.0.0.1:%d", "pekko://nodes@127.0.0.1:%d"]
          troupe.node-id = n%d
          troupe.data-dir = "%s/n%4$d"
          troupe.client.request-timeout = 60 s
          troupe.groups.text.voters = [n0, n1]
          troupe.synods.choice.members = [n0, n1]
          troupe.registers.flags.members = [n0, n1]
          troupe.paxos.request-timeout = 60 s
          """;
      ActorSystemSetup setup =
          ActorSystemSetup.create(
              BootstrapSetup.create(
                  config(settings, ports.get(node), ports.get(0), ports.get(1), node, directory)),
              new SurroundingsSetup(Watching::new));
      systems.add(ActorSystem.create(Behaviors.empty(), "nodes", setup));
      Troupe troupe = Troupe.get(systems.get(node));
      Codec<String> utf8 = Codec.utf8();
      groups.add(
          troupe.start(new ReplicatedGroup<>(new GroupId("text"), Text::new, utf8, utf8, utf8)));
      synods.add(troupe.synod(SynodSpec.of("choice", utf8)));
      registers.add(troupe.register(RegisterSpec.of("flags", utf8)));
    }
    for (Group<String, String, String> group : groups) {
      see("written", reply(get(group.write("x"))));
    }
    see("read", reply(get(groups.get(0).read(""))), get(groups.get(0).status()).voters());
    get(synods.get(0).propose("tea"));
    see("learned", get(synods.get(1).learned()));
    see("register", get(registers.get(0).write("key", "on")), get(registers.get(1).read("key")));
    see("watched", watched);
    for (ActorSystem<Void> system : systems) {
      stop(system);
    }
  }

  private static String reply(Outcome<String> outcome) {
    return outcome.match(Outcome.Committed::reply, Object::toString, Object::toString);
  }

  /** The machine's clock and Artery, and handlers that watch the replicas. */
  private final class Watching implements Surroundings, RaftInput.Handler, Output.Handler {
    private final ActorSystem<?> system;

    Watching(ActorSystem<?> system) {
      this.system = system;
    }

    @Override
    public long nanoTime() {
      return System.nanoTime();
    }

    @Override
    public long currentTimeMillis() {
      return System.currentTimeMillis();
    }

    @Override
    public RandomGenerator newRandom() {
      return new SplittableRandom();
    }

    @Override
    public Address address() {
      return system.address();
    }

    @Override
    public ActorRef<Object> gatewayAt(String address) {
      return ActorRefResolver.get(system).resolveActorRef(address + "/system/troupe/gateway");
    }

    @Override
    public void stepped(GroupId group, NodeId node, RaftInput input, List<Output> outputs) {
      input.accept(this);
      outputs.forEach(output -> output.accept(this));
    }

    @Override
    public void onPropose(RaftInput.Propose event) {
      watched.add("propose");
    }

    @Override
    public void onTick(RaftInput.Tick event) {}

    @Override
    public void onReceived(RaftInput.Received event) {}

    @Override
    public void onPersisted(RaftInput.Persisted event) {}

    @Override
    public void onRead(RaftInput.Read event) {}

    @Override
    public void onSnapshotTaken(RaftInput.SnapshotTaken event) {}

    @Override
    public void onSnapshotFailed(RaftInput.SnapshotFailed event) {}

    @Override
    public void onSnapshotChunkStored(RaftInput.SnapshotChunkStored event) {}

    @Override
    public void onSnapshotUnavailable(RaftInput.SnapshotUnavailable event) {}

    @Override
    public void onTransferLeadership(RaftInput.TransferLeadership event) {}

    @Override
    public void onPeerUnreachable(RaftInput.PeerUnreachable event) {}

    @Override
    public void onApply(Output.Apply event) {
      watched.add("apply");
    }

    @Override
    public void onPersist(Output.Persist event) {}

    @Override
    public void onSend(Output.Send event) {}

    @Override
    public void onSendSnapshotChunk(Output.SendSnapshotChunk event) {}

    @Override
    public void onRestoreSnapshot(Output.RestoreSnapshot event) {}

    @Override
    public void onTakeSnapshot(Output.TakeSnapshot event) {}

    @Override
    public void onStoreSnapshotChunk(Output.StoreSnapshotChunk event) {}

    @Override
    public void onProposalAppended(Output.ProposalAppended event) {}

    @Override
    public void onProposalRefused(Output.ProposalRefused event) {}

    @Override
    public void onReadReady(Output.ReadReady event) {}

    @Override
    public void onReadRefused(Output.ReadRefused event) {}

    @Override
    public void onRoleChanged(Output.RoleChanged event) {}
  }
}

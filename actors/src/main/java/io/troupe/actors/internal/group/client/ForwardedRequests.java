package io.troupe.actors.internal.group.client;

import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.group.replica.Replica;
import io.troupe.protocols.NodeId;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes requests of what other nodes have forwarded, as if they had been asked here. */
public final class ForwardedRequests {
  private static final Logger LOG = LoggerFactory.getLogger(ForwardedRequests.class);

  private final Replica.Setup setup;

  public ForwardedRequests(Replica.Setup setup) {
    this.setup = setup;
  }

  public Request of(ReplicaCommand.ForwardedWrite write) {
    return new Request.Write(write.command(), replyTo(write.from()), now());
  }

  public Request of(ReplicaCommand.ForwardedReadIndex asked) {
    return new Request.ReadIndex(replyTo(asked.from()), now());
  }

  /** Returns the request for a change of members; answers one that makes no sense. */
  public Optional<Request> of(ReplicaCommand.ForwardedChange change) {
    RemoteReply replyTo = replyTo(change.from());
    try {
      return Optional.of(Request.Change.decode(change.change(), replyTo, now()));
    } catch (IllegalArgumentException malformed) {
      replyTo.unknown(setup.self() + " cannot read the change: " + malformed.getMessage());
      return Optional.empty();
    }
  }

  /** Returns the request for a read; answers it if the query cannot be decoded. */
  public Optional<Request> of(ReplicaCommand.ForwardedRead read) {
    RemoteReply replyTo = replyTo(read.from());
    try {
      Object query = setup.queries().decode(read.query().asReadOnlyBuffer());
      return Optional.of(new Request.Read(query, replyTo, now(), 0));
    } catch (OutOfMemoryError memory) {
      throw memory;
    } catch (RuntimeException | Error malformed) {
      NodeId asker = read.from().node();
      LOG.error("group {}: a query of {} cannot be decoded", setup.group(), asker, malformed);
      replyTo.unknown(setup.self() + " cannot decode the query: " + malformed);
      return Optional.empty();
    }
  }

  private RemoteReply replyTo(Forwarder from) {
    return new RemoteReply(from, setup.replies());
  }

  private long now() {
    return setup.surroundings().nanoTime();
  }
}

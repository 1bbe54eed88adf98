package io.troupe.actors.internal.group.client;

import io.troupe.actors.Codec;
import io.troupe.actors.internal.group.GroupContext;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.NodeId;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decodes the requests that other nodes have forwarded to this one. */
public final class ForwardedRequests {
  private static final Logger LOG = LoggerFactory.getLogger(ForwardedRequests.class);

  private final GroupContext context;
  private final Codec<Object> queries;
  private final Codec<Object> replies;

  public ForwardedRequests(GroupContext context, Codec<Object> queries, Codec<Object> replies) {
    this.context = context;
    this.queries = queries;
    this.replies = replies;
  }

  /** Returns the request; empty if it cannot be decoded, which its sender is told. */
  public Optional<Request> decode(PeerMessage.Forwarded forwarded) {
    RemoteReply replyTo = new RemoteReply(forwarded.from(), replies);
    return switch (forwarded.kind()) {
      case WRITE -> Optional.of(new Request.Write(forwarded.content(), replyTo, context.now()));
      case READ -> read(forwarded.content(), replyTo);
      case READ_INDEX ->
          Optional.of(Request.ReadIndex.decode(forwarded.content(), replyTo, context.now()));
      case CHANGE_MEMBERS -> change(forwarded.content(), replyTo);
    };
  }

  private Optional<Request> change(Bytes change, RemoteReply replyTo) {
    try {
      return Optional.of(Request.Change.decode(change, replyTo, context.now()));
    } catch (IllegalArgumentException malformed) {
      replyTo.unknown(
          context.self() + " cannot decode the change of members: " + malformed.getMessage());
      return Optional.empty();
    }
  }

  private Optional<Request> read(Bytes encoded, RemoteReply replyTo) {
    try {
      Object query = queries.decode(encoded.asReadOnlyBuffer());
      return Optional.of(new Request.Read(query, replyTo, context.now(), 0));
    } catch (OutOfMemoryError memory) {
      throw memory;
    } catch (RuntimeException | Error malformed) {
      NodeId asker = replyTo.forwarder().node();
      LOG.error("group {}: a query of {} cannot be decoded", context.group(), asker, malformed);
      replyTo.unknown(context.self() + " cannot decode the query: " + malformed);
      return Optional.empty();
    }
  }
}

package io.troupe.actors.internal.wire;

import io.troupe.protocols.GroupId;
import io.troupe.protocols.paxos.Introduction;
import io.troupe.protocols.paxos.register.Holdings;
import io.troupe.protocols.paxos.register.RegisterKey;
import io.troupe.protocols.paxos.register.RegisterMessage;
import io.troupe.protocols.paxos.register.RegisterMessage.Accept;
import io.troupe.protocols.paxos.register.RegisterMessage.Introduce;
import io.troupe.protocols.paxos.register.RegisterMessage.Introduced;
import io.troupe.protocols.paxos.register.RegisterMessage.OfKey;
import io.troupe.protocols.paxos.register.RegisterMessage.Promise;
import java.util.Optional;

/** A message between a proposer and an acceptor of replicated registers. */
public record RegisterItem(GroupId register, RegisterMessage message) implements Item {
  @Override
  public int encodedBytesAtMost() {
    return Math.addExact(OVERHEAD_BYTES + PaxosItem.BALLOTS_BYTES, keyBytes() + valueBytes());
  }

  private int keyBytes() {
    return message instanceof OfKey about ? bytesOf(about.key()) : 0;
  }

  private static int bytesOf(RegisterKey key) {
    return 3 * key.value().length();
  }

  private static int bytesOf(Introduction who, Optional<RegisterKey> after) {
    return PaxosItem.bytesOf(who) + after.map(RegisterItem::bytesOf).orElse(0);
  }

  private static int bytesOf(Holdings held) {
    int bytes = held.after().map(RegisterItem::bytesOf).orElse(0);
    for (Holdings.Accepted each : held.accepted()) {
      bytes += PaxosItem.BALLOTS_BYTES + bytesOf(each.key()) + each.proposal().value().sizeBytes();
    }
    return bytes;
  }

  private int valueBytes() {
    if (message instanceof Promise promise) {
      return promise.lastAccepted().proposal().map(it -> it.value().sizeBytes()).orElse(0);
    }
    if (message instanceof Introduce introduce) {
      return bytesOf(introduce.who(), introduce.after());
    } else if (message instanceof Introduced introduced) {
      return PaxosItem.bytesOf(introduced.who())
          + introduced.held().map(RegisterItem::bytesOf).orElse(0);
    }
    return message instanceof Accept accept ? accept.proposal().value().sizeBytes() : 0;
  }

  @Override
  public Addressee addressee() {
    return Addressee.register(register);
  }

  @Override
  public <R> R accept(Handler<R> handler) {
    return handler.onRegister(this);
  }
}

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
    return switch (message) {
      case Accept accept -> accept.proposal().value().sizeBytes();
      case Promise promise ->
          promise.lastAccepted().proposal().map(it -> it.value().sizeBytes()).orElse(0);
      case RegisterMessage.OfKey _ -> 0;
      case Introduce(var who, var after) -> bytesOf(who, after);
      case Introduced(var who, var held) ->
          PaxosItem.bytesOf(who) + held.map(RegisterItem::bytesOf).orElse(0);
    };
  }

  @Override
  public Addressee addressee() {
    return Addressee.register(register);
  }
}

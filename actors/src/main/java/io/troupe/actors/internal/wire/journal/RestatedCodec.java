package io.troupe.actors.internal.wire.journal;

import io.troupe.actors.internal.wire.format.FormatVersion;
import io.troupe.actors.internal.wire.format.WireFormatException;
import io.troupe.actors.internal.wire.proto.PaxosLogProto;
import io.troupe.protocols.paxos.register.RegisterEvent;
import io.troupe.protocols.paxos.register.RegisterEvent.Accepted;
import io.troupe.protocols.paxos.register.RegisterEvent.Erased;
import io.troupe.protocols.paxos.register.RegisterEvent.FloorRaised;
import io.troupe.protocols.paxos.register.RegisterEvent.Promised;
import io.troupe.protocols.paxos.register.RegisterEvent.RoundsReserved;
import io.troupe.protocols.paxos.register.RegisterEvent.StandingChanged;

/** A part of a compaction, to and from its form in the journal. */
final class RestatedCodec {
  private RestatedCodec() {}

  static PaxosLogProto.RegisterRestated encode(RegisterRestated restated) {
    PaxosLogProto.RegisterRestated.Builder builder =
        PaxosLogProto.RegisterRestated.newBuilder()
            .setPart(restated.part())
            .setLast(restated.isLast())
            .setFormat(FormatVersion.PAXOS_EVENT.newest());
    restated.events().forEach(event -> encode(event, builder.addEventsBuilder()));
    return builder.build();
  }

  private static void encode(RegisterEvent event, PaxosLogProto.RestatedEvent.Builder to) {
    switch (event) {
      case Accepted accepted -> to.setAccepted(PaxosEventCodec.encode(accepted));
      case Promised promised -> to.setPromised(PaxosEventCodec.encode(promised));
      case FloorRaised raised -> to.setFloorRaised(PaxosEventCodec.encode(raised));
      case StandingChanged changed -> to.setStandingChanged(PaxosEventCodec.encode(changed));
      case Erased _ ->
          throw new IllegalArgumentException("an erasure cannot be restated: " + event);
      case RoundsReserved _ ->
          throw new IllegalArgumentException("not an event of an acceptor: " + event);
    }
  }

  static RegisterRestated decode(PaxosLogProto.RegisterRestated restated) {
    return new RegisterRestated(
        restated.getPart(),
        restated.getLast(),
        restated.getEventsList().stream().map(RestatedCodec::decode).toList());
  }

  private static RegisterEvent decode(PaxosLogProto.RestatedEvent event) {
    return switch (event.getBodyCase()) {
      case PROMISED -> PaxosEventCodec.decode(event.getPromised());
      case ACCEPTED -> PaxosEventCodec.decode(event.getAccepted());
      case FLOOR_RAISED -> PaxosEventCodec.decode(event.getFloorRaised());
      case STANDING_CHANGED -> PaxosEventCodec.decode(event.getStandingChanged());
      case BODY_NOT_SET -> throw new WireFormatException("unknown kind of restated event");
    };
  }
}

package io.troupe.actors.internal.wire.format;

import io.troupe.actors.internal.wire.proto.RaftProto;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.Frame;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import troupe.shaded.protobuf.ByteString;
import troupe.shaded.protobuf.UnsafeByteOperations;

/** The field types that messages and events share. */
public final class Fields {
  private static final int MAX_NAME_CHARS = 128;

  private Fields() {}

  /** The same bytes, not a copy of them. */
  public static ByteString encode(Bytes bytes) {
    return UnsafeByteOperations.unsafeWrap(bytes.sharedArray());
  }

  /** A copy: {@code bytes} may alias a buffer of the transport, which is reused. */
  public static Bytes decode(ByteString bytes) {
    return Bytes.wrap(bytes.toByteArray());
  }

  public static RaftProto.Position encode(LogPosition position) {
    return RaftProto.Position.newBuilder()
        .setTerm(position.term())
        .setIndex(position.index())
        .build();
  }

  public static LogPosition decode(RaftProto.Position position) {
    return new LogPosition(position.getTerm(), position.getIndex());
  }

  public static RaftProto.Frame encode(Frame frame) {
    return RaftProto.Frame.newBuilder()
        .setKind(
            switch (frame.kind()) {
              case COMMANDS -> RaftProto.FrameKind.FRAME_KIND_COMMANDS;
              case NO_OP -> RaftProto.FrameKind.FRAME_KIND_NO_OP;
              case MEMBERS -> RaftProto.FrameKind.FRAME_KIND_MEMBERS;
            })
        .setTerm(frame.term())
        .setFirstIndex(frame.firstIndex())
        .setCount(frame.count())
        .setCommands(encode(frame.commands()))
        .build();
  }

  public static Frame decode(RaftProto.Frame frame) {
    Frame.Kind kind =
        switch (frame.getKind()) {
          case FRAME_KIND_COMMANDS -> Frame.Kind.COMMANDS;
          case FRAME_KIND_NO_OP -> Frame.Kind.NO_OP;
          case FRAME_KIND_MEMBERS -> Frame.Kind.MEMBERS;
          case FRAME_KIND_UNSPECIFIED, UNRECOGNIZED ->
              throw new WireFormatException("unknown kind of frame: " + frame.getKindValue());
        };
    return new Frame(
        kind,
        frame.getTerm(),
        frame.getFirstIndex(),
        frame.getCount(),
        decode(frame.getCommands()));
  }

  public static ByteString encode(Members members) {
    return encode(members.encode());
  }

  public static Members members(ByteString members) {
    return Members.decode(decode(members));
  }

  public static NodeId nodeId(String value) {
    return new NodeId(shortEnough(value));
  }

  public static GroupId groupId(String value) {
    return new GroupId(shortEnough(value));
  }

  /** Terms, indices and the like: unsigned on the wire, never above {@code Long.MAX_VALUE}. */
  public static long natural(String field, long value) {
    if (value < 0) {
      throw new WireFormatException(field + " is too large: " + Long.toUnsignedString(value));
    }
    return value;
  }

  /** Keeps the error about a wrong name from repeating a megabyte of that name. */
  private static String shortEnough(String name) {
    if (name.length() > MAX_NAME_CHARS) {
      throw new WireFormatException("a name has " + name.length() + " characters");
    }
    return name;
  }
}

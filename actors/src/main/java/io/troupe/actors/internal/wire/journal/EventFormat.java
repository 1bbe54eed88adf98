package io.troupe.actors.internal.wire.journal;

import io.troupe.actors.internal.wire.format.FormatVersion;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import troupe.shaded.protobuf.CodedInputStream;
import troupe.shaded.protobuf.InvalidProtocolBufferException;
import troupe.shaded.protobuf.MessageLite;
import troupe.shaded.protobuf.Parser;

/**
 * The format in which one kind of event is stored.
 *
 * @param manifest names the kind in the journal; never reused
 * @param type the event
 * @param parser reads the stored message
 * @param format reads the format version out of the stored message
 */
record EventFormat<E, M extends MessageLite>(
    String manifest,
    Class<E> type,
    Function<E, M> encoder,
    Parser<M> parser,
    ToIntFunction<M> format,
    Function<M, E> decoder) {

  MessageLite encode(Object event) {
    return encoder.apply(type.cast(event));
  }

  Object decode(CodedInputStream in, FormatVersion version) throws InvalidProtocolBufferException {
    M message = parser.parseFrom(in);
    version.check(format.applyAsInt(message));
    return decoder.apply(message);
  }
}

package io.troupe.sharding.internal.entity.once;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.sharding.internal.proto.rows.NewSend;
import io.troupe.sharding.internal.proto.rows.TimerChange;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.shard.machine.records.EntityTypes;
import java.util.Comparator;
import java.util.regex.Pattern;

/**
 * The place of a send, a timer or a call among those of its write, whatever order the application
 * has listed them in (I110). It is part of the format: another order would give other keys.
 *
 * <p>The parts that may be random count last, so that they decide only between effects that are
 * otherwise equal. Those are the effect's own id or name, and any UUID in its payload.
 *
 * @param steady the manifest and the bytes of the payload, without those parts
 * @param name the id of the receiver, or the name of the timer or the call
 */
record EffectOrder(String steady, long due, String name, String payload) {

  static final Comparator<EffectOrder> ASCENDING =
      Comparator.comparing(EffectOrder::steady)
          .thenComparingLong(EffectOrder::due)
          .thenComparing(EffectOrder::payload)
          .thenComparing(EffectOrder::name);

  private static final Pattern UUID_TEXT =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  static EffectOrder ofSend(NewSend send) {
    String receiver = send.getReceiver();
    return of(send.getCommand(), 0, receiver.substring(EntityTypes.of(receiver).length() + 1));
  }

  /** The name of a call that has none of its own is a key, which follows from the listed order. */
  static EffectOrder ofTimer(TimerChange timer) {
    boolean isNamed = !timer.getName().equals(timer.getCall().getKey());
    return of(timer.getCommand(), timer.getDue(), isNamed ? timer.getName() : "");
  }

  private static EffectOrder of(Serialized command, long due, String name) {
    String payload = command.getPayload().toString(ISO_8859_1);
    String unnamed = payload.replace(new String(name.getBytes(UTF_8), ISO_8859_1), "");
    String steady = command.getManifest() + " " + UUID_TEXT.matcher(unnamed).replaceAll("");
    return new EffectOrder(steady, due, name, payload);
  }
}

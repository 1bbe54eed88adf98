package io.troupe.sharding.internal.entity.once;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.sharding.internal.entity.comparison.SortText;
import io.troupe.sharding.internal.proto.rows.NewSend;
import io.troupe.sharding.internal.proto.rows.TimerChange;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.shard.machine.blocks.EntityTypes;
import java.util.Comparator;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * The place of a send, a timer or a call among those of its write, whatever order the application
 * has listed them in (I110). It is part of the format: another order would give other keys.
 *
 * <p>The values of the command decide, as its bytes depend on the order within sets and maps. The
 * parts that may be random count last, so that they decide only between effects that are otherwise
 * equal. Those are the effect's own id or name, and any UUID.
 *
 * @param steadyValues the {@link SortText} of the command, without those parts
 * @param steadyBytes its manifest and bytes without those parts, if the text needs them
 * @param name the id of the receiver, or the name of the timer or the call
 */
record EffectOrder(
    String steadyValues, String steadyBytes, long due, String values, String name, String bytes) {
  static final Comparator<EffectOrder> ASCENDING =
      Comparator.comparing(EffectOrder::steadyValues)
          .thenComparing(EffectOrder::steadyBytes)
          .thenComparingLong(EffectOrder::due)
          .thenComparing(EffectOrder::values)
          .thenComparing(EffectOrder::name)
          .thenComparing(EffectOrder::bytes);

  private static final String UUID_TEXT = "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}";

  static EffectOrder ofSend(NewSend send, Object command) {
    String receiver = send.getReceiver();
    String id = receiver.substring(EntityTypes.of(receiver).length() + 1);
    return of(command, send.getCommand(), 0, id);
  }

  static EffectOrder ofTimer(TimerChange timer, Object command) {
    return of(command, timer.getCommand(), timer.getDue(), CallNames.ownNameOf(timer));
  }

  static EffectOrder of(Object command, Serialized serialized, long due, String name) {
    String bytes = serialized.getManifest() + " " + serialized.getPayload().toString(ISO_8859_1);
    String nameInBytes = new String(name.getBytes(UTF_8), ISO_8859_1);
    SortText steady = SortText.of(command, without(name));
    return new EffectOrder(
        steady.text(),
        steady.needsBytes() ? without(nameInBytes).apply(bytes) : "",
        due,
        SortText.of(command, text -> text).text(),
        name,
        bytes);
  }

  /** One pass, as a name may hold a UUID, and a UUID may hold a short name. */
  private static UnaryOperator<String> without(String name) {
    Pattern random = Pattern.compile(UUID_TEXT + "|" + Pattern.quote(name));
    return text -> random.matcher(text).replaceAll("");
  }
}

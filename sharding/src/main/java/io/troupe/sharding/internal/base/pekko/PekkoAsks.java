package io.troupe.sharding.internal.base.pekko;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.pekko.actor.typed.internal.adapter.ActorRefAdapter;
import org.apache.pekko.pattern.PromiseActorRef;
import org.jspecify.annotations.Nullable;
import scala.Some;

/**
 * Follows the asks that Pekko makes to entities, as in {@code AskPattern}, so that Troupe can
 * interrupt them, and {@linkplain MarkingPromise sees their replies}. Thread-safe.
 *
 * <p>A local reply goes straight to the asker. So the asker's region follows such an ask if its
 * {@code replyTo} is the sender, or is in the fields of the message, also in an option, up to three
 * objects deep.
 */
public final class PekkoAsks {
  /** Enough for an envelope, a command, and an object of the command that has the reference. */
  private static final int MAX_DEPTH = 3;

  private static final Pattern LIBRARY =
      Pattern.compile("(java|scala|org[.]apache[.]pekko|io[.]troupe[.]sharding[.]internal)[.].*");

  private static final ClassValue<List<Field>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          try {
            return fieldsOf(type);
          } catch (LinkageError missingClass) { // of a field; the message can be sent all the same
            return List.of();
          }
        }
      };

  private PekkoAsks() {}

  /**
   * Follows the asks whose {@code replyTo} this is, or is in this message. Returns the first of
   * them, or null if there is none.
   */
  public static @Nullable OpenAsk follow(Object message) {
    PromiseActorRef first = search(message, 0);
    return first == null ? null : OpenAsk.ofPekko(first);
  }

  private static @Nullable PromiseActorRef search(@Nullable Object value, int depth) {
    return switch (value) {
      case ActorRefAdapter<?> typed -> search(typed.classicRef(), depth);
      case PromiseActorRef ask -> {
        MarkingPromise.putInto(ask);
        yield ask;
      }
      case Optional<?> optional -> search(optional.orElse(null), depth);
      case Some<?> some -> search(some.value(), depth);
      case null -> null;
      default -> depth >= MAX_DEPTH ? null : searchFields(value, depth);
    };
  }

  private static @Nullable PromiseActorRef searchFields(Object value, int depth) {
    PromiseActorRef first = null;
    for (Field field : FIELDS.get(value.getClass())) {
      try {
        PromiseActorRef found = search(field.get(value), depth + 1);
        first = first == null ? found : first;
      } catch (IllegalAccessException e) {
        throw new AssertionError("a field cannot be read, although it is accessible", e);
      }
    }
    return first;
  }

  private static List<Field> fieldsOf(Class<?> type) {
    List<Field> fields = new ArrayList<>();
    for (Class<?> each = type;
        each != null && !LIBRARY.matcher(each.getName()).matches();
        each = each.getSuperclass()) {
      for (Field field : each.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())
            && !field.getType().isPrimitive()
            && field.getType() != String.class
            && field.trySetAccessible()) {
          fields.add(field);
        }
      }
    }
    return List.copyOf(fields);
  }
}

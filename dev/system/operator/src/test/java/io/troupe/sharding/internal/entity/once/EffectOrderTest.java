package io.troupe.sharding.internal.entity.once;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import troupe.shaded.protobuf.ByteString;

/** The places of a write's effects, and so their keys, with the serializers that users have. */
@SuppressWarnings("serial") // the sets and maps can be serialized
class EffectOrderTest {
  private static final List<String> CUSTOMERS = List.of("anna", "ben", "cleo");

  enum Format {
    JSON(new ObjectMapper()),
    CBOR(new CBORMapper()),
    JAVA(null);

    @SuppressWarnings("ImmutableEnumChecker") // it is configured once
    private final ObjectMapper jackson;

    Format(ObjectMapper jackson) {
      this.jackson = jackson == null ? null : jackson.registerModule(new JavaTimeModule());
    }

    Serialized serialize(Object request) {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      try {
        if (jackson != null) {
          jackson.writeValue(bytes, request);
        } else {
          try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(request);
          }
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return Serialized.newBuilder().setPayload(ByteString.copyFrom(bytes.toByteArray())).build();
    }
  }

  record Charge(Object first, Object second) implements Serializable {}

  record Item(String name, Set<Integer> sizes, long nonce) implements Serializable {}

  /** The next release of {@link Charge}, with other names and a further field. */
  record Payment(Object what, Object amount, Set<String> tags) implements Serializable {}

  static class Request implements Serializable {
    public String who;
  }

  static final class StampedRequest extends Request {
    public long at;
  }

  /** Stands for what differs between two JVMs. Its seed is fixed. */
  private final Random random = new Random(1);

  private <T> List<T> shuffled(List<T> values) {
    List<T> copy = new ArrayList<>(values);
    Collections.shuffle(copy, random);
    return copy;
  }

  private <T> Set<T> set(List<T> values) {
    return new LinkedHashSet<>(shuffled(values));
  }

  private Set<String> fruit() {
    return set(List.of("apple", "fig", "plum"));
  }

  private Map<String, Object> map(Map<String, Object> entries) {
    Map<String, Object> map = new LinkedHashMap<>();
    shuffled(entries.keySet().stream().sorted().toList())
        .forEach(it -> map.put(it, entries.get(it)));
    return map;
  }

  private Item item(String name) {
    return new Item(name, set(List.of(7, 8, 9)), random.nextLong());
  }

  private UUID uuid() {
    return new UUID(random.nextLong(), random.nextLong());
  }

  private static UUID idOf(String customer) {
    return new UUID(customer.hashCode(), 0);
  }

  private static EffectOrder place(Format format, Object request, long due, String name) {
    return EffectOrder.of(request, format.serialize(request), due, name);
  }

  /** Returns the order of the customers' effects, which must be the same in many runs. */
  private List<String> onlyOrderOf(Function<String, EffectOrder> effect) {
    Set<List<String>> orders = new LinkedHashSet<>();
    for (int run = 0; run < 30; run++) {
      Map<String, EffectOrder> places = new HashMap<>();
      CUSTOMERS.forEach(it -> places.put(it, effect.apply(it)));
      orders.add(
          shuffled(CUSTOMERS).stream()
              .sorted(Comparator.comparing(places::get, EffectOrder.ASCENDING))
              .toList());
    }
    assertThat(orders).hasSize(1);
    return orders.iterator().next();
  }

  private List<String> onlyOrderOf(Format format, Function<String, Object> request) {
    return onlyOrderOf(it -> place(format, request.apply(it), 0, ""));
  }

  @ParameterizedTest
  @EnumSource
  void the_order_within_a_set_does_not_count(Format format) {
    onlyOrderOf(format, it -> new Charge(fruit(), it));
    onlyOrderOf(format, it -> new Charge(fruit(), idOf(it)));
    onlyOrderOf(format, it -> new Charge(new CopyOnWriteArraySet<>(fruit()), it));
    onlyOrderOf(format, it -> new Charge(set(List.of("a", "z", it)), random.nextLong()));
  }

  @ParameterizedTest
  @EnumSource
  void the_order_within_a_map_does_not_count(Format format) {
    onlyOrderOf(format, it -> new Charge(map(Map.of("apple", 1, "fig", 2, "plum", 3)), it));
    onlyOrderOf(format, it -> map(Map.of("a", 1, "customer", it, "nonce", random.nextLong())));
  }

  @ParameterizedTest
  @EnumSource
  void the_order_within_nested_sets_and_maps_does_not_count(Format format) {
    onlyOrderOf(
        format,
        it -> new Charge(List.of(map(Map.of("a", fruit(), "b", set(List.of(fruit(), 5))))), it));
    onlyOrderOf(format, it -> new Charge(set(List.of(item(it), item("zip"))), 5));
  }

  @ParameterizedTest
  @EnumSource
  void equal_commands_with_sets_are_told_apart_by_their_receivers_or_times(Format format) {
    onlyOrderOf(it -> place(format, new Charge(fruit(), 5), 0, it));
    onlyOrderOf(it -> place(format, new Charge(fruit(), uuid()), it.charAt(0), "t" + uuid()));
  }

  @ParameterizedTest
  @EnumSource
  void a_uuid_and_the_name_of_the_effect_count_last(Format format) {
    onlyOrderOf(format, it -> new Charge(uuid(), it));
    onlyOrderOf(format, it -> new Charge("payment-" + uuid(), it));
    onlyOrderOf(format, it -> new Charge(set(List.of(uuid() + it, uuid() + "zip")), 5));
    onlyOrderOf(it -> {
      String name = "payment" + random.nextLong();
      return place(format, new Charge(name, it), 0, name);
    });
  }

  @ParameterizedTest
  @EnumSource
  @SuppressWarnings("JavaUtilDate")
  void a_random_field_does_not_count_after_a_field_that_differs(Format format) {
    onlyOrderOf(format, it -> new Charge(it, Instant.ofEpochMilli(random.nextInt())));
    onlyOrderOf(format, it -> new Charge(Instant.ofEpochSecond(it.charAt(0)), random.nextLong()));
    onlyOrderOf(format, it -> new Charge(new Date(it.charAt(0)), random.nextLong()));
    onlyOrderOf(format, it -> new Charge(idOf(it), uuid()));
    onlyOrderOf(format, it -> List.of(it, random.nextLong()));
    onlyOrderOf(
        format,
        it -> {
          StampedRequest request = new StampedRequest();
          request.who = it;
          request.at = random.nextLong();
          return request;
        });
  }

  /** Another order would give the chains of level 7 other keys. */
  @Test
  void the_order_of_values_never_changes() {
    List<Object> ascending =
        List.of(
            "text",
            List.of(),
            Set.of("b", "a"),
            List.of("a", "c"),
            Map.of("b", 1, "a", 2),
            new Charge(null, 2),
            new Charge("", 1),
            new Charge(1, "z"),
            new Charge(10, "y"),
            new Charge(9, "x"),
            new Charge("anna", 2),
            new Charge("ben", 1),
            new Item("a", Set.of(), 0));

    assertThat(
            shuffled(ascending).stream()
                .sorted(
                    Comparator.comparing(
                        it -> place(Format.JSON, it, 0, ""), EffectOrder.ASCENDING)))
        .containsExactlyElementsOf(ascending);
  }

  @ParameterizedTest
  @EnumSource
  void a_release_may_append_and_rename_fields_and_take_another_serializer(Format format) {
    Map<String, Integer> amounts = Map.of("anna", 10, "ben", 1, "cleo", 9);

    assertThat(
            onlyOrderOf(format, it -> new Payment("fee", amounts.get(it), set(List.of(it, "z")))))
        .isEqualTo(onlyOrderOf(Format.JSON, it -> new Charge("fee", amounts.get(it))));
  }
}

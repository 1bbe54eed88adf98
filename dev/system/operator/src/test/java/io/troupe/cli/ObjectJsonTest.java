package io.troupe.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.spi.ObjectJson;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.protobufv3.internal.Field;
import org.apache.pekko.protobufv3.internal.Method;
import org.apache.pekko.protobufv3.internal.Mixin;
import org.apache.pekko.protobufv3.internal.UnknownFieldSet;
import org.apache.pekko.serialization.SerializerWithStringManifest;
import org.apache.pekko.serialization.jackson.JacksonObjectMapperProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import scala.jdk.javaapi.CollectionConverters;

/** Values that differ have different JSON, and each path of plain Jackson's JSON still holds. */
class ObjectJsonTest {
  private static final long SEED = Long.getLong("seed", 1);
  private static final int VALUES = 3_000;

  private static ActorSystem<Void> system;
  private static ObjectJson objects;

  sealed interface Payment {}

  record Paid(long cents) implements Payment {}

  record Refunded(long cents) implements Payment {}

  record Waived() implements Payment {}

  record Lost() implements Payment {}

  interface Cash {
    record Paid(long cents) implements Payment {}
  }

  enum Early implements Payment {
    NONE,
    SOME {}
  }

  enum Late implements Payment {
    NONE
  }

  record Coupon(@JsonValue String code) implements Payment {}

  record Voucher(@JsonValue String code) implements Payment {}

  @JsonSerialize(using = CardWriter.class)
  record Card(long cents) implements Payment {}

  static final class CardWriter extends JsonSerializer<Card> {
    @Override
    public void serialize(Card card, JsonGenerator out, SerializerProvider all) throws IOException {
      out.writeStartObject();
      out.writeNumberField("cents", card.cents());
      out.writeEndObject();
    }
  }

  record Order(Payment payment) {}

  record Any(Object value) {}

  record Lists(List<Payment> list, scala.collection.immutable.List<Payment> ofScala) {}

  record Maps(Map<Payment, Payment> map, scala.collection.Map<String, Payment> ofScala) {}

  record Options(Optional<Optional<Payment>> option, scala.Option<scala.Option<Payment>> ofScala) {}

  record Flat(@JsonUnwrapped Payment payment) {}

  record Wrapped(@JsonValue Payment payment) {}

  /** Jackson tells these apart by their fields, and writes no name. */
  @JsonTypeInfo(use = JsonTypeInfo.Id.DEDUCTION)
  interface Deduced {}

  record Sent(long cents) implements Deduced {}

  record Returned(long cents) implements Deduced {}

  record Unnamed(
      Deduced one, List<Deduced> many, @JsonTypeInfo(use = JsonTypeInfo.Id.NONE) Payment payment) {}

  record Schema(Field field) {}

  /** Has a serializer of its own, which stores JSON. */
  record Own(String json) {}

  public static final class OwnSerializer extends SerializerWithStringManifest {
    @Override
    public int identifier() {
      return 4711;
    }

    @Override
    public String manifest(Object value) {
      return "";
    }

    @Override
    public byte[] toBinary(Object value) {
      return ((Own) value).json().getBytes(UTF_8);
    }

    @Override
    public Object fromBinary(byte[] bytes, String manifest) {
      return new Own(new String(bytes, UTF_8));
    }
  }

  @BeforeAll
  static void start() {
    system =
        ActorSystem.create(
            Behaviors.empty(),
            "json",
            ConfigFactory.parseString(
                """
                pekko.loglevel = WARNING
                pekko.actor.warn-about-java-serializer-usage = off
                pekko.library-extensions = []
                pekko.actor.typed.library-extensions = []
                pekko.actor.serializers.own = "%s"
                pekko.actor.serialization-bindings { "%s" = own }
                """
                    .formatted(OwnSerializer.class.getName(), Own.class.getName())));
    objects = new ObjectJson(system);
  }

  @AfterAll
  static void stop() {
    system.terminate();
  }

  /** Has single quotes, and leaves this class out of the names. */
  private static String json(Object value) throws IOException {
    return objects
        .of(value, 1 << 20)
        .orElse("text")
        .replace('"', '\'')
        .replace("ObjectJsonTest.", "");
  }

  @Test
  void a_part_names_its_class_only_where_its_declared_type_does_not() throws IOException {
    record Receipt(Paid paid, Early early, ZoneId zone, Map<String, Long> sums) {}

    assertThat(json(new Order(new Refunded(500))))
        .isEqualTo("{'payment':{'cents':500,'@class':'Refunded'},'@class':'Order'}");
    assertThat(json(new Order(Late.NONE)))
        .isEqualTo("{'payment':'NONE','@class':'Order','@classes':{'payment':'Late'}}");
    assertThat(json(new Receipt(new Paid(1), Early.SOME, ZoneId.of("UTC"), Map.of("a", 1L))))
        .isEqualTo(
            "{'paid':{'cents':1},'early':'SOME','zone':'UTC','sums':{'a':1},'@class':'1Receipt'}");
    assertThat(json(Map.of("a", new Paid(1)))).matches("\\{'a':\\{'cents':1,'@class':'.*Paid'}}");
  }

  @Test
  void case_objects_of_scala_are_named() throws IOException {
    assertThat(json(new Any(org.apache.pekko.cluster.MemberStatus.up())))
        .contains("'@class':'org.apache.pekko.cluster.MemberStatus.Up'");
    assertThat(json(org.apache.pekko.cluster.MemberStatus.down()))
        .isEqualTo("{'@class':'MemberStatus.Down'}");
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
  @JsonSubTypes(@JsonSubTypes.Type(value = Dog.class, name = "dog"))
  interface Pet {}

  record Dog(int legs) implements Pet {}

  record Home(List<Pet> pets, @JsonUnwrapped Payment rent, Stock stock) {}

  record Stock(@JsonValue Map<String, Integer> counts) {}

  @Test
  void the_annotations_of_the_application_come_first() throws IOException {
    Stock stock = new Stock(Map.of("hat", 1));

    assertThat(json(new Home(List.of(new Dog(4)), new Paid(1), stock)))
        .isEqualTo(
            "{'pets':[{'kind':'dog','legs':4}],'cents':1,'stock':{'hat':1},'@class':'Home',"
                + "'@classes':{'rent':'Paid'}}");
    assertThat(json(stock)).isEqualTo("{'hat':1}");
  }

  @Test
  void annotations_that_write_no_name_hide_no_class() throws IOException {
    assertThat(json(new Sent(1))).isEqualTo("{'cents':1,'@class':'Sent'}");
    assertThat(json(new Wrapped(new Paid(1)))).isEqualTo("{'cents':1,'@class':'Paid'}");
    assertThat(json(new Unnamed(new Sent(1), List.of(new Returned(1)), new Lost())))
        .contains("'Sent'", "'Returned'", "'Lost'");
  }

  record Marked(@JsonProperty("@class") String kind, @JsonProperty("@classes") Payment payment) {}

  static final class Open {
    @JsonAnyGetter
    Map<String, String> fields() {
      return Map.of("@class", "first");
    }
  }

  @Test
  void a_field_of_the_application_keeps_its_name_for_itself() throws IOException {
    assertThat(json(new Marked("first", Late.NONE)))
        .isEqualTo(
            "{'@class':'first','@classes':'NONE','@@class':'Marked','@@classes':{'@classes':'Late'}}");
    assertThat(json(new Open())).isEqualTo("{'@class':'first','@@class':'Open'}");
  }

  @Test
  void a_serializer_that_stores_json_gives_that_json() throws IOException {
    assertThat(json(new Own("{\n \"cents\": 1.10\n}\n")))
        .isEqualTo("{  'cents': 1.10,'@class':'Own'}");
    assertThat(json(new Own("{\"@class\":\"mine\"}"))).isEqualTo("{'@class':'mine'}");
    assertThat(json(new Own("{\"cents\":"))).isEqualTo("text");
    assertThat(json("{\"cents\":1}")).isEqualTo("text");
  }

  @Test
  void a_message_in_a_state_has_the_form_of_protobuf_and_an_unknown_constant_its_number()
      throws IOException {
    Field field = Field.newBuilder().setKindValue(99).setOneofIndex(2).build();

    assertThat(json(new Schema(field)))
        .isEqualTo("{'field':{'kind':99,'oneofIndex':2},'@class':'Schema'}");
  }

  @Test
  void different_values_have_different_json() throws IOException {
    Draw draw = new Draw(new Random(SEED), true);
    Map<String, Object> seen = new HashMap<>();
    for (int count = 0; count < VALUES; count++) {
      Object value = draw.state(2);
      String json = json(value);

      assertThat(seen.computeIfAbsent(json, any -> value))
          .as("seed %d: %s", SEED, json)
          .isEqualTo(value);
    }
    assertThat(seen).hasSizeGreaterThan(VALUES / 4);
  }

  @Test
  void the_json_without_the_names_of_classes_is_that_of_the_mapper() throws IOException {
    ObjectMapper plain =
        JacksonObjectMapperProvider.get(system).getOrCreate("jackson-json", Optional.empty());
    Draw draw = new Draw(new Random(SEED), false);
    for (int count = 0; count < VALUES; count++) {
      Object value = draw.state(2);
      JsonNode json = plain.readTree(objects.of(value, 1 << 20).orElseThrow());
      removeNames(json);

      assertThat(json)
          .as("seed %d", SEED)
          .isEqualTo(plain.readTree(plain.writeValueAsString(value)));
    }
  }

  private static void removeNames(JsonNode json) {
    if (json instanceof ObjectNode object) {
      object.remove(List.of("@class", "@classes"));
    }
    json.forEach(ObjectJsonTest::removeNames);
  }

  /** Draws from few numbers and texts, so that many values differ only in a class. */
  private record Draw(Random random, boolean hasMessages) {
    @SafeVarargs
    @SuppressWarnings("varargs")
    private <T> T any(Supplier<? extends T>... choices) {
      return choices[random.nextInt(choices.length)].get();
    }

    private <T> List<T> some(Supplier<T> item) {
      return Stream.generate(item).limit(random.nextInt(3)).toList();
    }

    private int bit() {
      return random.nextInt(2);
    }

    private Payment payment() {
      return this.<Payment>any(
          () -> new Paid(bit()),
          () -> new Refunded(bit()),
          () -> new Cash.Paid(bit()),
          () -> new Card(bit()),
          Waived::new,
          Lost::new,
          () -> Early.values()[bit()],
          () -> Late.NONE,
          () -> new Coupon("NONE"),
          () -> new Voucher("NONE"));
    }

    private Deduced deduced() {
      return bit() == 0 ? new Sent(bit()) : new Returned(bit());
    }

    private Object message() {
      UnknownFieldSet unknown =
          UnknownFieldSet.newBuilder()
              .addField(99, UnknownFieldSet.Field.newBuilder().addVarint(bit()).build())
              .build();
      return this.<Object>any(
          () -> Field.newBuilder().setName("" + bit()).setKindValue(98 * bit() + bit()).build(),
          () -> Method.newBuilder().setName("" + bit()).build(),
          () -> Mixin.newBuilder().setName("" + bit()).build(),
          () -> Mixin.newBuilder().setUnknownFields(unknown).build());
    }

    private Object anything(int depth) {
      return depth == 0
          ? this.<Object>any(
              this::payment,
              () -> hasMessages ? message() : true,
              this::bit,
              () -> (long) bit(),
              () -> BigDecimal.valueOf(bit()),
              () -> "NONE",
              () -> Instant.EPOCH,
              Instant.EPOCH::toString,
              () -> org.apache.pekko.cluster.MemberStatus.up(),
              () -> org.apache.pekko.cluster.MemberStatus.down())
          : this.<Object>any(
              () -> anything(0),
              () -> state(depth - 1),
              () -> some(() -> anything(depth - 1)),
              () -> Set.copyOf(some(() -> anything(0))),
              () -> Optional.of(anything(0)),
              () -> Map.of("cents", anything(depth - 1)));
    }

    private Object state(int depth) {
      return this.<Object>any(
          () -> new Order(payment()),
          () -> new Flat(payment()),
          () -> new Any(new Wrapped(payment())),
          () -> new Unnamed(deduced(), some(this::deduced), payment()),
          this::deduced,
          () -> new Any(anything(depth)),
          () -> new Any(anything(depth)),
          () -> new Any(new scala.Tuple2<>(bit(), payment())),
          () ->
              new Lists(
                  some(this::payment),
                  CollectionConverters.asScala(new ArrayList<>(some(this::payment))).toList()),
          () ->
              new Maps(
                  Map.of(payment(), payment()),
                  CollectionConverters.asScala(Map.of("a", payment()))),
          () ->
              new Options(
                  Optional.of(some(this::payment).stream().findAny()).filter(it -> bit() == 0),
                  scala.Option.apply(
                      bit() == 0 ? null : scala.Option.apply(bit() == 0 ? null : payment()))),
          () -> hasMessages ? message() : new Waived());
    }
  }
}

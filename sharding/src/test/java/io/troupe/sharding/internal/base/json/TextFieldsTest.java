package io.troupe.sharding.internal.base.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.AbstractList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import scala.Option;
import scala.Tuple2;
import scala.jdk.javaapi.CollectionConverters;

class TextFieldsTest {
  private static final String SECRET = "4711-secret";

  record Line(int quantity) {}

  record Holder(Object part) {}

  record Cart(String customer, Instant at, Line line, Map<String, Object> more) {}

  /** Has any text, and hides what that text lacks. */
  record Card(String owner, String pin, String text) {
    Card(String text) {
      this("anna", SECRET, text);
    }

    public String getPlain() {
      return SECRET;
    }

    @Override
    public String toString() {
      return text;
    }
  }

  private static final class Pins extends AbstractList<String> {
    @Override
    public String get(int index) {
      return SECRET;
    }

    @Override
    public int size() {
      return 1;
    }

    @Override
    public String toString() {
      return "Pins[1 pin]";
    }
  }

  private static String of(Object value) {
    return TextFields.of(value, value.toString(), 1_000).orElse("whole").replace('"', '\'');
  }

  @Test
  void a_record_is_taken_apart_and_names_the_classes_that_its_fields_do_not_declare() {
    Cart cart = new Cart("anna", Instant.EPOCH, new Line(1), Map.of("hat", List.of(new Line(2))));

    assertThat(of(cart))
        .isEqualTo(
            "{'customer':'anna','at':'1970-01-01T00:00:00Z','line':{'quantity':1},"
                + "'more':{'hat':[{'quantity':2,'@class':'Line'}]},'@class':'Cart'}");
  }

  @Test
  void commas_and_brackets_in_a_string_make_no_field() {
    assertThat(of(new Holder(List.of("a, b=c]", "Line[quantity=1]", "", "007"))))
        .isEqualTo("{'part':['a, b=c]','Line[quantity=1]','','007'],'@class':'Holder'}");
  }

  @Test
  void a_text_of_its_own_gives_its_masks_and_its_further_values() {
    assertThat(
            List.of(
                "Card[owner=anna, pin=***, cents=5]",
                "Card(owner=anna,pin=***,cents=5)",
                "Card{owner='anna', pin=***, cents=5}",
                "shop.Card@1f[owner=anna,pin=***,cents=5]"))
        .map(text -> of(new Card(text)))
        .containsOnly("{'owner':'anna','pin':'***','cents':5,'@class':'Card'}");
    assertThat(of(new Card("Card[pin=[a, b=1], owner=anna]")))
        .isEqualTo("{'pin':'[a, b=1]','owner':'anna','@class':'Card'}");
  }

  @Test
  void a_text_without_fields_stays_whole() {
    assertThat(List.of("anna's card", "Card[anna]", "Card[a=1, a=2]", "Card[a=1)", "[", ""))
        .map(text -> of(new Card(text)))
        .containsOnly("whole");
    assertThat(of(new Holder(new Pins()))).isEqualTo("{'part':'Pins[1 pin]','@class':'Holder'}");
    assertThat(of(new Holder("x".repeat(990)))).isEqualTo("whole");
  }

  @Test
  void a_hidden_field_stays_hidden_in_each_container() {
    List<Function<Object, Object>> containers =
        List.of(
            Holder::new,
            Optional::of,
            Option::apply,
            it -> Map.of(1, Set.of(it)),
            it -> new Tuple2<>(1, it),
            it -> CollectionConverters.asScala(List.of(it)).toList(),
            it -> scala.collection.immutable.Map.from(CollectionConverters.asScala(Map.of(1, it))));

    assertThat(containers)
        .map(it -> of(it.apply(new Card("Card[owner=anna]"))))
        .allMatch(it -> it.contains("{'owner':'anna','@class':'Card'}"))
        .noneMatch(it -> it.contains(SECRET));
  }

  @Test
  void a_part_without_a_text_is_the_same_in_each_copy() {
    assertThat(of(new Holder(new byte[1]))).isEqualTo(of(new Holder(new byte[1])));
  }
}

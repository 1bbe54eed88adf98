package io.troupe.cli.data;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.troupe.sharding.spi.IdListFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class IdFileTest {
  @TempDir private Path directory;

  private final List<String> notices = new ArrayList<>();

  private Path file(String text) throws IOException {
    return Files.writeString(directory.resolve("ids"), text);
  }

  private static IdFile reader(String... options) {
    return CommandLine.populateCommand(new IdFile(), options);
  }

  private List<String> read(String text, String... options) throws Exception {
    return reader(options).persistenceIds(file(text), notices::add);
  }

  private List<String> carts(String text, String... options) throws Exception {
    return reader(options).entityIds(file(text), "Cart", notices::add);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"Cart|a\"\r\n\"Cart|b c\"\r\n",
        "'Cart|a',\n'Cart|b c',\n",
        "Cart|a,3\nCart|b c,4\n,\n",
        "1,5;Cart|a\n2,5;Cart|b c\n",
        "\tCart|a\t3\n\tCart|b c\t\n",
        "persistence_id\nCart|a\npersistence_id\nCart|b c\n",
        "id,note,Persistence ID\n1,\"x, \"\"y\"\"\",Cart|a\n2,,Cart|b c\n",
        "sep=;\nOur carts;\n;\npersistenceId;events\nCart|a;3\nCart|b c\n",
        " persistence_id \n----------------\n Cart|a\n Cart|b c\n(2 rows)\n\n",
        "\n max |   cart   \n-----+----------\n   3 | Cart|a\n     | Cart|b c\n\n(2 rows)\n",
        "persistence_id,note\nCart|a,\"two\r\nCart|lines\"\nCart|b c,\nTotal,2\n",
        "cart;events\nCart|a;3\nCart|b c;4\n",
        "Our failing carts\npersistence_id\nCart|a\nCart|b c\nTotal: 2\n",
        " Cart|a   |   3\n Cart|b c |\n"
      })
  void tables_give_their_ids(String text) throws Exception {
    assertThat(read(text)).containsExactly("Cart|a", "Cart|b c");
  }

  @Test
  void a_row_of_ids_is_not_taken_for_its_first_id() {
    assertThatThrownBy(() -> read("Cart|a, Cart|b\n")).hasMessageContaining("one id on each line");
  }

  @Test
  void an_id_may_have_separators_and_quotes_and_may_look_like_a_header() throws Exception {
    assertThat(read("Geo|1,2\nO'Neil\n5\"\n")).containsExactly("Geo|1,2", "O'Neil", "5\"");
    assertThat(read("\"Geo|1,2\"\n\" a,\"\"b\"\n")).containsExactly("Geo|1,2", " a,\"b");
    assertThat(read("id\nGeo|1,2\n")).containsExactly("Geo|1,2");
    assertThat(read("anna\nid\n")).containsExactly("anna", "id");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "anna\nSmith, John\n",
        "\"anna\"\n\"Smith, John\"\n",
        "anna,,\n\"Smith, John\",,\n",
        "Cart|anna\nSmith, John",
        "```text\nanna\nSmith, John\n```\n",
        "Failing carts\n\nID\nanna\nSmith, John\n",
        "persistence_id\n\"Cart|anna\"\n\"Order|bob\"\n\"carl\"\n\"Cart|Smith, John\"\n"
      })
  void a_mend_gets_the_same_entities_from_each_form(String text) throws Exception {
    assertThat(carts(text)).containsExactly("anna", "Smith, John");
  }

  static Stream<Arguments> ambiguous() {
    return Stream.of(
        arguments("Smith, John\n", "--ids-as lines", List.of("Smith, John")),
        arguments("Cart|1,2\nCart|3,4\n", "--ids-as lines", List.of("1,2", "3,4")),
        arguments("anna, bob, carl", "--ids-as list", List.of("anna", "bob", "carl")),
        arguments("type;id\nCart;12\nLedger;7\n", "--ids-column id", List.of("12")),
        arguments("ID;Diary ID;Note\n1;12;wrong\n", "--ids-column diary_id", List.of("12")),
        arguments(
            "\ufeffsep=;\r\nType;ID\r\nCart;12\r\nledger;7\r\n;\r\n",
            "--ids-column id",
            List.of("12")),
        arguments("Cart;12\nLedger;7\n", "--ids-column 2", List.of("12")),
        arguments("key;entity_id\nCart|12;12\nLedger|7;7\n", "--ids-column 2", List.of("12")),
        arguments("ID;Cart ID;Note\n1;12;wrong\n", "--ids-column cart_id", List.of("12")),
        arguments("ID;Korb\n1;12\n", "--ids-column Korb", List.of("12")),
        arguments("cart;parent\n12;Cart|1\n", "--ids-column cart", List.of("12")),
        arguments("persistence_id;parent\nCart|12;Cart|1\n7;\n", "--ids-column 1", List.of("12")),
        arguments(
            "Failing carts;\nid;cents\nanna;1,5\nSmith, John;2\nTotal;3,5\n",
            "--ids-column id",
            List.of("anna", "Smith, John")),
        arguments(
            "cents,entity id\n1,anna\n2,\"Smith, John\"\nTotal,\n",
            "--ids-column entity_id",
            List.of("anna", "Smith, John")),
        arguments("1,anna\n2,bob\n", "--ids-column 2", List.of("anna", "bob")),
        arguments("cart,n\nanna,1\n", "--ids-column cart", List.of("anna")),
        arguments("id,cart\n1,Cart|anna\n", "--ids-column cart", List.of("anna")),
        arguments("persistence_id\nanna\n", "--ids-column persistence_id", List.of("anna")),
        arguments("anna\nid\nzoe\n", "--ids-as lines", List.of("anna", "id", "zoe")),
        arguments("\"a\"\nb\n", "--ids-as lines", List.of("\"a\"", "b")),
        arguments("\"a\nb\"\n", "--ids-as lines", List.of("\"a", "b\"")),
        arguments("anna\nTotal\n", "--ids-last-row id", List.of("anna", "Total")),
        arguments(
            "id,n\nanna,3\nTotal,3\n", "--ids-last-row totals --ids-column id", List.of("anna")));
  }

  @ParameterizedTest
  @MethodSource("ambiguous")
  void an_ambiguous_file_is_refused_with_the_option_that_settles_it(
      String text, String option, List<String> ids) throws Exception {
    assertThatThrownBy(() -> carts(text)).hasMessageContaining(option.split(" ", -1)[0]);
    assertThat(carts(text, option.split(" ", -1))).isEqualTo(ids);
  }

  @Test
  void a_table_of_another_type_is_refused_also_with_its_column_named() {
    assertThatThrownBy(() -> carts("type;id\nLedger;7\n", "--ids-column", "id"))
        .hasMessageContaining("no row has the type Cart");
  }

  @Test
  void a_row_that_does_not_fit_its_header_is_named() {
    assertThatThrownBy(() -> carts("id,n\nanna,1\nSmith, John,2\n"))
        .hasMessageContaining("line 3 (Smith, John,2) has more cells");
    assertThatThrownBy(() -> carts("n,id\nanna\n2,bob\n")).hasMessageContaining("line 2");
  }

  @Test
  void each_line_that_could_be_an_id_and_is_passed_over_is_named() throws Exception {
    carts("Carts\n\nid\nanna\nbob\nTotal 2\n");

    assertThat(String.join("\n", notices)).contains("(Carts)", "(id)", "(Total 2)");
  }

  @Test
  void what_troupe_writes_is_read_back_exactly_also_after_an_editor_has_saved_it()
      throws Exception {
    List<String> parts =
        List.of(
            "a",
            "Smith",
            ",",
            ";",
            "\t",
            " ",
            " |",
            "|",
            "\"",
            "'",
            "\n",
            "\r",
            "\0",
            "#",
            "id",
            "Total",
            "persistence_id",
            "=1+1",
            "@",
            "---",
            "sep=;",
            "(2 rows)",
            "%0041",
            "$1",
            "\\",
            "troupe-escaped:",
            "Cart|",
            "ä",
            "😀",
            "\uFEFF",
            "\u2028",
            "\u00A0",
            "\uD800");
    Path file = directory.resolve("written");
    for (int seed = 0; seed < 1_000; seed++) {
      Random random = new Random(seed);
      List<String> ids =
          Stream.generate(() ->
                  random
                      .ints(1 + random.nextInt(4), 0, parts.size())
                      .mapToObj(parts::get)
                      .collect(Collectors.joining()))
              .limit(1 + random.nextInt(5))
              .distinct()
              .toList();
      IdListFile.write(file, ids);
      assertThat(Files.readString(file)).as("seed " + seed).doesNotContainPattern("\n\"?[=+@-]");
      assertThat(new IdFile().persistenceIds(file, notices::add)).as("seed " + seed).isEqualTo(ids);

      IdListFile.write(file, ids.stream().map(id -> "Cart|" + id).toList());
      Files.writeString(file, Files.readString(file).replace("\n", "\r\n"), UTF_16);
      assertThat(new IdFile().entityIds(file, "Cart", notices::add))
          .as("seed " + seed)
          .isEqualTo(ids);
    }
    assertThat(notices).isEmpty();
  }
}

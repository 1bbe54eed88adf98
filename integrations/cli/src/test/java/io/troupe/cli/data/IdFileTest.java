package io.troupe.cli.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdFileTest {
  @TempDir private Path directory;

  private List<String> read(String text) throws Exception {
    return IdFile.read(Files.writeString(directory.resolve("ids"), text));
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
}

package io.troupe.demo.reference;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Makes the Markdown of the pages in {@code docs/reference}. */
final class Markdown {
  private static final Pattern PAGE = Pattern.compile("\\bdocs/([\\w/-]+\\.md)");

  /** Code in backticks, or a word that would be taken for markup, a link or a formula. */
  private static final Pattern CODE =
      Pattern.compile("`[^`]*`|[^\\s`(]*?(?:[*<$~]|://|--\\w)[^\\s`]*?(?=[.,;:)]*(?:\\s|$))");

  private Markdown() {}

  /** Returns a plain text as one line of Markdown. */
  static String text(String plain) {
    return linked(
        CODE.matcher(plain.strip().replaceAll("\\s+", " "))
            .replaceAll(it -> Matcher.quoteReplacement(code(it.group().replace("`", "")))));
  }

  /** Makes a link of each page of the manual that a text names. */
  static String linked(String text) {
    return PAGE.matcher(text).replaceAll("[$1](../$1)");
  }

  /** Writes a bar as HTML: renderers disagree about an escaped bar in the code of a table. */
  static String code(String text) {
    if (text.contains("|")) {
      return "<code>" + text.replace("<", "&lt;").replace("|", "&#124;") + "</code>";
    }
    return text.isEmpty() ? "" : "`" + text + "`";
  }

  static String paragraph(String markdown) {
    return markdown.isEmpty() ? "" : markdown + "\n\n";
  }

  static String row(String... cells) {
    return Arrays.stream(cells)
        .map(cell -> cell.replace("|", "\\|"))
        .collect(Collectors.joining(" | ", "| ", " |\n"));
  }

  /** Returns an empty text if there are no rows. */
  static String table(List<String> rows, String... head) {
    return rows.isEmpty()
        ? ""
        : row(head) + "|---".repeat(head.length) + "|\n" + String.join("", rows) + "\n";
  }
}

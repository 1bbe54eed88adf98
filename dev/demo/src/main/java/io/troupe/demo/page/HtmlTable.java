package io.troupe.demo.page;

import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.span;
import static j2html.TagCreator.table;
import static j2html.TagCreator.tbody;
import static j2html.TagCreator.td;
import static j2html.TagCreator.text;
import static j2html.TagCreator.th;
import static j2html.TagCreator.thead;
import static j2html.TagCreator.tr;

import io.troupe.cli.console.Table;
import io.troupe.cli.console.Table.Cell;
import io.troupe.cli.console.Table.Word;
import j2html.tags.DomContent;

/** Renders a {@link Table} as HTML. */
public final class HtmlTable {
  private HtmlTable() {}

  /** Returns the table without its title. It scrolls if it is too wide. */
  public static DomContent of(Table table) {
    return div(table(
            thead(tr(each(table.heads(), head -> th(head).attr("scope", "col")))),
            tbody(each(table.rows(), row -> tr(each(row, HtmlTable::cell))))))
        .withClass("scroll");
  }

  private static DomContent cell(Cell cell) {
    return td(each(cell.words(), HtmlTable::word))
        .withClasses(cell.isNumber() ? "number" : "", cell.cssClass());
  }

  private static DomContent word(Word word) {
    return word.node() == Word.NO_NODE
        ? text(word.text() + " ")
        : span(span().withClasses("swatch", "n" + word.node()), text(" " + word.text() + " "));
  }
}

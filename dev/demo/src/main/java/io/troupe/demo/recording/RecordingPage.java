package io.troupe.demo.recording;

import static j2html.TagCreator.code;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h1;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.li;
import static j2html.TagCreator.p;
import static j2html.TagCreator.pre;
import static j2html.TagCreator.section;
import static j2html.TagCreator.span;
import static j2html.TagCreator.ul;

import io.troupe.cli.console.Table;
import io.troupe.demo.page.HtmlPage;
import io.troupe.demo.page.HtmlTable;
import j2html.tags.DomContent;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Writes a recording as a page: the results, and a sequence diagram of what led to them. */
public final class RecordingPage {
  private RecordingPage() {}

  /** Returns the page; routine messages are in the diagram only if {@code withRoutine}. */
  public static String of(Recording recording, boolean withRoutine) {
    return new HtmlPage("Troupe: " + recording.title())
        .withStyle(HtmlPage.resource("recording.css"))
        .withScript(HtmlPage.resource("recording.js"))
        .render(
            List.of(
                h1(recording.title()),
                pre(code(recording.command())).withClass("command"),
                p(recording.verdict()).withClasses("verdict", recording.good() ? "good" : "bad"),
                div(each(recording.results(), RecordingPage::card)).withClass("cards"),
                h2("What happened"),
                p(recording.conditions()).withClass("soft"),
                legend(recording),
                div(SequenceDiagram.names(recording)).withClass("names"),
                SequenceDiagram.picture(recording, withRoutine),
                div().withId("detail").attr("role", "status").attr("hidden", true)));
  }

  private static DomContent card(Table table) {
    return section(h2(table.title()), HtmlTable.of(table)).withClass("card");
  }

  private static DomContent legend(Recording recording) {
    List<DomContent> entries = new ArrayList<>();
    new TreeMap<>(recording.roles())
        .forEach((level, name) -> entries.add(entry(Lifeline.cssClass(level), name)));
    entries.add(entry("arrow", "a message"));
    entries.add(entry("yes", "yes"));
    entries.add(entry("no", "no"));
    entries.add(entry("gone", "lost"));
    entries.add(li(span("Point at anything to read all of it.").withClass("soft")));
    return ul(each(entries, entry -> entry)).withClass("legend");
  }

  private static DomContent entry(String look, String meaning) {
    return li(span().withClasses("look", look), span(meaning));
  }
}

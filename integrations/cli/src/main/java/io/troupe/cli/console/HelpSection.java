package io.troupe.cli.console;

import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.Model.UsageMessageSpec;

/** A heading of the help, and the commands for that task. */
public record HelpSection(String heading, List<Class<?>> commands) {
  private static final int NAME_WIDTH = 14;

  public HelpSection {
    commands = List.copyOf(commands);
  }

  public static HelpSection of(String heading, Class<?>... commands) {
    return new HelpSection(heading, List.of(commands));
  }

  /** Lets the help of {@code root} list its commands in these sections. */
  public static void show(CommandLine root, List<HelpSection> sections) {
    root.getCommandSpec().usageMessage().commandListHeading("");
    root.getHelpSectionMap()
        .put(
            UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
            help -> String.join("", sections.stream().map(it -> it.render(help)).toList()));
  }

  private String render(Help help) {
    int width = help.commandSpec().usageMessage().width();
    TextTable table =
        TextTable.forColumns(
            help.colorScheme(),
            new Column(NAME_WIDTH, 2, Column.Overflow.SPAN),
            new Column(width - NAME_WIDTH, 0, Column.Overflow.WRAP));
    for (Class<?> type : commands) {
      Help command = help.subcommands().get(CommandLines.nameOf(type));
      if (command != null) {
        table.addRowValues(
            command.commandSpec().name(), command.commandSpec().usageMessage().description()[0]);
      }
    }
    return "%n%s:%n%s".formatted(heading, table);
  }
}

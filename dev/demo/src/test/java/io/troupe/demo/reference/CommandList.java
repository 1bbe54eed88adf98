package io.troupe.demo.reference;

import static io.troupe.demo.reference.Markdown.code;
import static io.troupe.demo.reference.Markdown.paragraph;
import static io.troupe.demo.reference.Markdown.row;
import static io.troupe.demo.reference.Markdown.table;
import static io.troupe.demo.reference.Markdown.text;

import io.troupe.app.cli.TroupeCommand;
import io.troupe.cli.OperatorCommand;
import io.troupe.cli.client.ConnectionOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Lists commands and their arguments, in the words of their help. */
final class CommandList {
  private final CommandSpec operator = new OperatorCommand(Map.of()).commandLine().getCommandSpec();
  private final List<String> connection =
      rowsOf(CommandSpec.forAnnotatedObject(new ConnectionOptions()));

  String connectionOptions() {
    return table(connection, "option", "meaning");
  }

  String exitCodes() {
    return exitCodesOf(operator);
  }

  String ofOperator() {
    return sections("", "Shared options", below(operator));
  }

  /** Leaves out the commands that {@code ./troupe} has from the operator's command. */
  String ofDemo() {
    CommandSpec demo = new TroupeCommand().commandLine().getCommandSpec();
    return exitCodesOf(demo)
        + sections(
            "./",
            "Shared options of a clone",
            below(demo)
                .filter(it -> !OperatorCommand.COMMANDS.contains(it.userObject().getClass())));
  }

  private static Stream<CommandSpec> below(CommandSpec command) {
    return command.subcommands().values().stream().distinct().map(CommandLine::getCommandSpec);
  }

  private static Stream<CommandSpec> withAllBelow(CommandSpec command) {
    return Stream.concat(Stream.of(command), below(command).flatMap(CommandList::withAllBelow));
  }

  /** An option that several commands describe in the same words is described once, at the end. */
  private String sections(String prefix, String sharedHeading, Stream<CommandSpec> top) {
    List<CommandSpec> commands = top.flatMap(CommandList::withAllBelow).toList();
    Set<String> shared = sharedRowsOf(commands);
    String link =
        "[Shared options](#%s)".formatted(sharedHeading.toLowerCase(Locale.ROOT).replace(' ', '-'));
    return commands.stream()
            .map(it -> section(prefix, it, shared, link))
            .collect(Collectors.joining())
        + paragraph("### " + sharedHeading)
        + table(List.copyOf(shared), "option", "meaning");
  }

  /**
   * Returns one row for each name at most: the row that the most commands have. A required option
   * stays with its command.
   */
  private Set<String> sharedRowsOf(List<CommandSpec> commands) {
    Map<String, Integer> uses = new HashMap<>();
    Map<String, String> byName = new TreeMap<>();
    for (CommandSpec command : commands) {
      for (ArgSpec argument : ownArgumentsOf(command)) {
        String row = rowOf(argument);
        int count = uses.merge(row, 1, Integer::sum);
        if (argument instanceof OptionSpec option && !option.required() && count > 1) {
          byName.merge(
              option.longestName(),
              row,
              (old, now) -> count > uses.getOrDefault(old, 0) ? now : old);
        }
      }
    }
    return new LinkedHashSet<>(byName.values());
  }

  private String section(String prefix, CommandSpec command, Set<String> shared, String link) {
    List<String> rows = new ArrayList<>();
    List<String> named = new ArrayList<>();
    for (ArgSpec argument : ownArgumentsOf(command)) {
      if (argument instanceof OptionSpec option && shared.contains(rowOf(option))) {
        named.add(code(option.longestName()));
      } else {
        rows.add(rowOf(argument));
      }
    }
    return paragraph("### " + prefix + command.qualifiedName())
        + paragraph(prose(command.usageMessage().description()))
        + table(rows, "argument", "meaning")
        + paragraph(named.isEmpty() ? "" : link + ": " + String.join(", ", named) + ".")
        + exitCodesOf(command);
  }

  /** Leaves out the options for reaching a node, if the command has them all. */
  private List<ArgSpec> ownArgumentsOf(CommandSpec command) {
    boolean reachesNode = rowsOf(command).containsAll(connection);
    return argumentsOf(command)
        .filter(it -> !reachesNode || !connection.contains(rowOf(it)))
        .toList();
  }

  private static String exitCodesOf(CommandSpec command) {
    List<String> rows =
        command.usageMessage().exitCodeList().entrySet().stream()
            .map(it -> row(it.getKey(), text(it.getValue())))
            .toList();
    return table(rows, "exit code", "meaning");
  }

  private static Stream<ArgSpec> argumentsOf(CommandSpec command) {
    return Stream.<ArgSpec>concat(
            command.positionalParameters().stream(),
            command.options().stream().filter(it -> !it.usageHelp() && !it.versionHelp()))
        .filter(it -> !it.hidden());
  }

  private static List<String> rowsOf(CommandSpec command) {
    return argumentsOf(command).map(CommandList::rowOf).toList();
  }

  private static String rowOf(ArgSpec argument) {
    return row(code(usageOf(argument)), meaningOf(argument));
  }

  private static String meaningOf(ArgSpec argument) {
    boolean isRequired = argument.isOption() && argument.required() && argument.group() == null;
    return (isRequired ? "Required. " : "") + prose(argument.description());
  }

  private static String usageOf(ArgSpec argument) {
    String label =
        argument.paramLabel() + (argument.isPositional() && argument.isMultiValue() ? "..." : "");
    String value = argument.arity().min() == 0 ? "[" + label + "]" : label;
    if (argument instanceof OptionSpec option) {
      return String.join(", ", option.names()) + (option.typeInfo().isBoolean() ? "" : " " + value);
    }
    return value;
  }

  /** Picocli takes the lines of a help for format strings. */
  private static String prose(String[] lines) {
    return text(String.join(" ", lines).replace("%n", " ").replace("%%", "%"));
  }
}

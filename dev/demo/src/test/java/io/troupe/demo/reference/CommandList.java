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
import java.util.List;
import java.util.Map;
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
    return sections("", below(operator));
  }

  /** Leaves out the commands that {@code ./troupe} has from the operator's command. */
  String ofDemo() {
    CommandSpec demo = new TroupeCommand().commandLine().getCommandSpec();
    return exitCodesOf(demo)
        + sections(
            "./",
            below(demo)
                .filter(it -> !OperatorCommand.COMMANDS.contains(it.userObject().getClass())));
  }

  private static Stream<CommandSpec> below(CommandSpec command) {
    return command.subcommands().values().stream()
        .distinct()
        .map(CommandLine::getCommandSpec)
        .filter(it -> !it.usageMessage().hidden());
  }

  private String sections(String prefix, Stream<CommandSpec> commands) {
    return commands
        .map(it -> section(prefix, it) + sections(prefix, below(it)))
        .collect(Collectors.joining());
  }

  private String section(String prefix, CommandSpec command) {
    List<String> own = new ArrayList<>(rowsOf(command));
    if (own.containsAll(connection)) {
      own.removeAll(connection);
    }
    return paragraph("### " + prefix + command.qualifiedName())
        + paragraph(prose(command.usageMessage().description()))
        + table(own, "argument", "meaning")
        + exitCodesOf(command);
  }

  private static String exitCodesOf(CommandSpec command) {
    List<String> rows =
        command.usageMessage().exitCodeList().entrySet().stream()
            .map(it -> row(it.getKey(), text(it.getValue())))
            .toList();
    return table(rows, "exit code", "meaning");
  }

  private static List<String> rowsOf(CommandSpec command) {
    return Stream.concat(
            command.positionalParameters().stream(),
            command.options().stream().filter(it -> !it.usageHelp() && !it.versionHelp()))
        .filter(it -> !it.hidden())
        .map(it -> row(code(usageOf(it)), meaningOf(it)))
        .toList();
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

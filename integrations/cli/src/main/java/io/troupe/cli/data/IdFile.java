package io.troupe.cli.data;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.cli.console.CommandFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads a file of ids, as editors, spreadsheets, {@code psql} and {@code cqlsh} save it. The file
 * is UTF-8, or UTF-16 with a byte order mark. It has one id on each line, or is a table. Line ends,
 * empty lines, and quotes or white space around an id do not matter.
 */
final class IdFile {
  private static final int MAX_BYTES = 128 << 20;
  private static final int MAX_TITLE_LINES = 10;

  /** The names of the column with the ids, best first, as {@link #nameOf} spells them. */
  private static final List<String> HEADERS =
      List.of("persistenceid", "persistenceids", "entityid", "entityids", "id", "ids");

  /** Ids have a bar of their own, so a bar divides columns only with a space before it. */
  private static final List<String> SEPARATORS = List.of("\t", " |", ";", ",");

  private static final Pattern RULE = Pattern.compile("-[-+]{2,}");

  /** An empty row, the count below a query's result, or a hint for a spreadsheet. */
  private static final Pattern NO_ROW = Pattern.compile("[\\s,;\"]*|\\(\\d+ rows?\\)|sep=.");

  private IdFile() {}

  /** Returns each id once, in the order of the file. */
  static List<String> read(Path file) throws CommandFailure {
    List<String> lines =
        textOf(file)
            .lines()
            // Files that were joined have a byte order mark in the middle.
            .map(line -> line.startsWith("\uFEFF") ? line.substring(1) : line)
            .filter(line -> !NO_ROW.matcher(line).matches())
            .toList();
    if (lines.size() == 1
        && cells(lines.get(0), separatorOf(lines)).stream().filter(it -> it.contains("|")).count()
            > 1) {
      throw CommandFailure.usage(
          file + " has several ids on its only line: write one id on each line");
    }
    List<String> ids = idsIn(lines).filter(id -> !id.isEmpty()).distinct().toList();
    if (ids.isEmpty()) {
      throw CommandFailure.usage(file + " has no ids: write one id on each line");
    }
    return ids;
  }

  private static Stream<String> idsIn(List<String> lines) {
    for (int at = 0; at < Math.min(lines.size(), MAX_TITLE_LINES); at++) {
      String line = lines.get(at);
      String separator = separatorOf(List.of(line));
      List<String> names = cells(line, separator).stream().map(IdFile::nameOf).toList();
      Optional<Integer> named =
          HEADERS.stream().filter(names::contains).findFirst().map(names::indexOf);
      boolean hasRule = at + 1 < lines.size() && RULE.matcher(lines.get(at + 1)).matches();
      if (hasRule || (named.isPresent() && (at == 0 || names.size() > 1))) {
        List<String> rows =
            lines.stream()
                .skip(at)
                .filter(row -> !row.equals(line) && !RULE.matcher(row).matches())
                .toList();
        return column(rows, separator, named);
      } else if (line.contains("|")) {
        break; // an id, which must not be taken for a title
      }
    }
    return column(lines, separatorOf(lines), Optional.empty());
  }

  private static String nameOf(String header) {
    return header.toLowerCase(Locale.ROOT).replaceAll("[ _-]", "");
  }

  /** Returns a separator that divides each line; otherwise one that divides none. */
  private static String separatorOf(List<String> lines) {
    return SEPARATORS.stream()
        .filter(it -> lines.stream().allMatch(line -> cells(line, it).size() > 1))
        .findFirst()
        .orElse("\n");
  }

  /** Takes the named column, or else the first that begins with a type's id, or else the first. */
  private static Stream<String> column(
      List<String> rows, String separator, Optional<Integer> named) {
    List<String> first = rows.isEmpty() ? List.of() : cells(rows.get(0), separator);
    int column =
        named
            .or(() -> first.stream().filter(it -> it.contains("|")).findFirst().map(first::indexOf))
            .orElse(0);
    return rows.stream()
        .map(row -> cells(row, separator))
        .map(cells -> cells.get(column < cells.size() ? column : 0));
  }

  /** Divides a line. Within quotes, a separator is text, and a quote is written twice. */
  private static List<String> cells(String line, String separator) {
    List<String> cells = new ArrayList<>();
    for (int from = 0, to; from <= line.length(); from = to + separator.length()) {
      to = line.indexOf(separator, from);
      while (to >= 0 && hasOpenQuote(line.substring(from, to).strip())) {
        to = line.indexOf(separator, to + 1);
      }
      to = to < 0 ? line.length() : to;
      cells.add(unquoted(line.substring(from, to).strip()));
    }
    return cells;
  }

  private static boolean hasOpenQuote(String cell) {
    return cell.startsWith("\"") && cell.chars().filter(it -> it == '"').count() % 2 == 1;
  }

  private static String unquoted(String cell) {
    for (String quote : List.of("\"", "'")) {
      if (cell.length() > 1 && cell.startsWith(quote) && cell.endsWith(quote)) {
        return cell.substring(1, cell.length() - 1).replace(quote + quote, quote);
      }
    }
    return cell;
  }

  private static String textOf(Path file) throws CommandFailure {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(MAX_BYTES + 1);
      if (bytes.length > MAX_BYTES) {
        throw CommandFailure.usage(
            file + " is larger than 128 MiB: for so many ids, use CopySource.withIds in Java");
      }
      String text =
          (isUtf16(bytes) ? UTF_16 : UTF_8).newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      if (text.indexOf('\0') >= 0) {
        throw noText(file);
      }
      return text;
    } catch (CharacterCodingException e) {
      throw noText(file);
    } catch (NoSuchFileException e) {
      throw CommandFailure.usage(file + " does not exist: --ids names a file on this machine");
    } catch (IOException e) {
      throw CommandFailure.usage("the ids in " + file + " cannot be read: " + e);
    }
  }

  private static boolean isUtf16(byte[] bytes) {
    char mark = bytes.length < 2 ? 0 : ByteBuffer.wrap(bytes).getChar();
    return mark == 0xFEFF || mark == 0xFFFE;
  }

  private static CommandFailure noText(Path file) {
    return CommandFailure.usage(file + " is not text in UTF-8: save it with that encoding");
  }
}

package io.quorate.operations.recipe;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One simple command of a shell text, without its redirections.
 *
 * @param words as they are written, with their quotes
 * @param isBackground true if the next command starts before this one has ended
 */
record SimpleCommand(List<String> words, boolean isBackground) {
  private static final String OPERATORS = ";&|()\n";
  private static final Pattern PARAMETER =
      Pattern.compile("\\$(?:([A-Za-z_]\\w*|[0-9@*])|\\{(\\w+)(?::?-([^}]*)|(%/\\*))?})");

  /** Splits any text. Keywords such as {@code then} stay the first word of a command. */
  static List<SimpleCommand> allOf(String shellText) {
    String text = shellText.replace("\\\n", "") + "\n";
    List<SimpleCommand> commands = new ArrayList<>();
    List<String> words = new ArrayList<>();
    int at = 0;
    while (at < text.length()) {
      char first = text.charAt(at);
      if (first == ' ' || first == '\t') {
        at++;
      } else if (first == '#') {
        at = text.indexOf('\n', at);
      } else if (first == '<' || first == '>') {
        at = endOfWord(text, skip(text, at, "<>&| \t"));
      } else if (OPERATORS.indexOf(first) >= 0) {
        boolean isDouble = text.startsWith("&&", at) || text.startsWith("||", at);
        if (!words.isEmpty()) {
          commands.add(
              new SimpleCommand(List.copyOf(words), !isDouble && (first == '&' || first == '|')));
          words.clear();
        }
        at += isDouble ? 2 : 1;
      } else {
        int end = endOfWord(text, at);
        boolean isDescriptor =
            end == at + 1 && Character.isDigit(first) && "<>".indexOf(text.charAt(end)) >= 0;
        if (!isDescriptor) {
          words.add(text.substring(at, end));
        }
        at = end;
      }
    }
    return commands;
  }

  private static int skip(String text, int from, String characters) {
    int at = from;
    while (at < text.length() && characters.indexOf(text.charAt(at)) >= 0) {
      at++;
    }
    return at;
  }

  private static int endOfWord(String text, int from) {
    int at = from;
    while (at < text.length() && (OPERATORS + " \t<>").indexOf(text.charAt(at)) < 0) {
      at = endOfPiece(text, at);
    }
    return at;
  }

  /** A piece is a character, an escape, a quotation or a substitution. */
  private static int endOfPiece(String text, int from) {
    char first = text.charAt(from);
    boolean isBracket = text.startsWith("$(", from) || text.startsWith("${", from);
    if (!isBracket && "'\"`".indexOf(first) < 0) {
      return Math.min(text.length(), from + (first == '\\' ? 2 : 1));
    }
    char last = isBracket ? text.charAt(from + 1) == '(' ? ')' : '}' : first;
    int at = from + (isBracket ? 2 : 1);
    while (at < text.length() && text.charAt(at) != last) {
      boolean isPlain = first == '\'' || (first == '"' && text.charAt(at) == '\'');
      at = isPlain ? at + 1 : endOfPiece(text, at);
    }
    return Math.min(text.length(), at + 1);
  }

  /**
   * The value of a word. Of the substitutions, only those that find a script's folder are
   * evaluated; the others stay as they are written.
   */
  static String expand(String word, UnaryOperator<String> variables) {
    StringBuilder value = new StringBuilder();
    boolean isQuoted = false;
    int at = 0;
    if (word.startsWith("~/")) {
      value.append(variables.apply("HOME"));
      at++;
    }
    while (at < word.length()) {
      char first = word.charAt(at);
      Matcher parameter = PARAMETER.matcher(word).region(at, word.length());
      int end = first == '"' || (first == '\'' && isQuoted) ? at + 1 : endOfPiece(word, at);
      if (parameter.lookingAt()) {
        value.append(valueOf(parameter, variables));
        end = parameter.end();
      } else if (first == '"') {
        isQuoted = !isQuoted;
      } else if (end == at + 1) {
        value.append(first);
      } else if (first == '\\') {
        value.append(word.charAt(at + 1));
      } else if (first == '\'') {
        value.append(word, at + 1, end - 1);
      } else {
        value.append(substituted(word.substring(at, end), variables));
      }
      at = end;
    }
    return value.toString();
  }

  private static String valueOf(Matcher parameter, UnaryOperator<String> variables) {
    String value = variables.apply(parameter.group(parameter.group(1) == null ? 2 : 1));
    if (parameter.group(3) != null && value.isEmpty()) {
      return expand(parameter.group(3), variables);
    }
    return parameter.group(4) == null ? value : folderOf(value);
  }

  private static String substituted(String piece, UnaryOperator<String> variables) {
    int start = piece.startsWith("`") ? 1 : 2;
    List<SimpleCommand> inner = allOf(piece.substring(start, Math.max(start, piece.length() - 1)));
    List<String> words = inner.size() == 1 ? inner.getFirst().words() : List.of("");
    return switch (words.getFirst()) {
      case "dirname" -> folderOf(expand(words.getLast(), variables));
      case "realpath", "readlink" -> expand(words.getLast(), variables);
      case "pwd" -> variables.apply("PWD");
      default -> piece;
    };
  }

  private static String folderOf(String path) {
    return path.contains("/") ? path.substring(0, path.lastIndexOf('/')) : ".";
  }
}

package io.quorate.hosts;

import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** What the servers of a {@link Rack} run. */
final class Programs {

  private Programs() {}

  /**
   * A counter without request ids. {@code add} counts and answers, {@code quiet} counts silently,
   * {@code get} answers, {@code parts N} answers in N datagrams, {@code long N} with N bytes, and
   * {@code who} with the host's name. Anything else is answered with its length.
   */
  static Function<String, List<String>> counter(String host) {
    int[] count = {0};
    return request -> {
      String[] words = request.split(" ", -1);
      return switch (words[0]) {
        case "add" -> List.of("=" + ++count[0]);
        case "get" -> List.of("=" + count[0]);
        case "quiet" -> {
          count[0]++;
          yield List.of();
        }
        case "parts" ->
            IntStream.range(0, Integer.parseInt(words[1]))
                .mapToObj(i -> "=" + count[0] + "." + i)
                .toList();
        case "long" -> List.of("x".repeat(Integer.parseInt(words[1])));
        case "who" -> List.of("=" + host, "=bye from " + host);
        default -> List.of("=" + request.length() + " bytes");
      };
    };
  }

  /**
   * The same, but a request begins with an id of two bytes, and so does each datagram of its reply.
   */
  static Function<String, List<String>> counterWithIds(String host) {
    Function<String, List<String>> counter = counter(host);
    return request ->
        counter.apply(request.substring(2)).stream()
            .map(each -> request.substring(0, 2) + each)
            .toList();
  }

  static String id(int number) {
    return "" + (char) (number >> 8) + (char) (number & 0xff);
  }
}

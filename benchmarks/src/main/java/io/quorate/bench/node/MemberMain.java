package io.quorate.bench.node;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The process of one member. It answers each line of its input with one line, until that ends. */
public final class MemberMain {

  private MemberMain() {}

  /** Arguments: the contender, the id, the folder, the shared memory, and three ports. */
  public static void main(String[] args) throws IOException {
    PrintStream answers = System.out;
    System.setOut(System.err); // Libraries print, too.
    Thread.currentThread()
        .setUncaughtExceptionHandler((_, e) -> {
          e.printStackTrace();
          Runtime.getRuntime().halt(1);
        });
    List<Integer> ports = Stream.of(args).skip(4).map(Integer::valueOf).toList();
    Member member =
        Contender.valueOf(args[0])
            .start(
                new Member.Setup(
                    Integer.parseInt(args[1]), ports, Path.of(args[2]), Path.of(args[3])));
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      answers.println(answer(member, line.split(" ", -1)));
    }
    Runtime.getRuntime().halt(0);
  }

  private static Object answer(Member member, String[] words) throws IOException {
    return switch (words[0]) {
      case "leads" -> member.isLeader();
      case "hand-over" -> {
        member.handOver();
        yield "started";
      }
      case "load" -> {
        var end =
            new CompletableFuture<>()
                .completeOnTimeout("", Long.parseLong(words[2]), TimeUnit.MILLISECONDS);
        yield Measurement.take(member, Integer.parseInt(words[1]), end).toLine();
      }
      case "compile-time" -> ManagementFactory.getCompilationMXBean().getTotalCompilationTime();
      default -> throw new IllegalArgumentException(words[0]);
    };
  }
}

package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;

/** A user's project, whose classes are on no class path of the tests. */
final class Thesis {

  /** A chain: each member saves a request, and passes it on. The setting {@code bug} spoils it. */
  private static final String ORDER =
      """
      package thesis;

      import io.quorate.spi.*;
      import java.nio.ByteBuffer;
      import java.util.*;

      public class Order implements OrderingProtocol {
        final List<byte[]> log = new ArrayList<>();
        ProtocolNode node;
        String bug;
        int decided;
        int chosen;
        transient int ticks;

        public void start(ProtocolNode given, List<byte[]> saved) {
          node = given;
          bug = node.settings().getOrDefault("bug", "none");
          log.addAll(saved);
          node.follow(1);
        }

        public void receive(int from, byte[] frame) {
          if (bug.equals("throw") && log.size() == 5) {
            throw new IllegalStateException("the fifth request");
          }
          while (bug.equals("hang") && log.size() == 5) {}
          if (from == ProtocolNode.CLIENT) {
            if (node.id() == 1) {
              append(frame);
            }
          } else if (from > node.id()) {
            learn(ByteBuffer.wrap(frame).getInt());
          } else {
            int slot = ByteBuffer.wrap(frame).getInt();
            if (slot == log.size()) {
              append(Arrays.copyOfRange(frame, 4, frame.length));
            } else if (slot < log.size()) {
              pass(slot);
            }
          }
        }

        void append(byte[] request) {
          node.save(request);
          log.add(request);
          pass(log.size() - 1);
        }

        void pass(int slot) {
          if (node.id() == node.members()) {
            learn(log.size());
          } else {
            byte[] request = log.get(slot);
            node.send(
                node.id() + 1,
                ByteBuffer.allocate(4 + request.length).putInt(slot).put(request).array());
          }
        }

        void learn(int count) {
          chosen = Math.max(chosen, count);
          for (; decided < Math.min(chosen, log.size()); decided++) {
            node.decided(decided, log.get(bug.equals("swap") && node.id() == 2 ? 0 : decided));
          }
          if (node.id() > 1) {
            node.send(node.id() - 1, ByteBuffer.allocate(4).putInt(chosen).array());
          }
        }

        public void tick() {
          if (++ticks % 20 == 0) {
            for (int slot = chosen; slot < Math.min(log.size(), chosen + 32); slot++) {
              pass(slot);
            }
          }
        }
      }
      """;

  private static final String TICKETS =
      """
      package thesis;

      public class Tickets implements io.quorate.spi.TextService {
        long last;

        public String answer(String request) {
          return "ticket " + ++last;
        }
      }
      """;

  private static final String FABRIC =
      """
      fabric: thesis
      paxos: {members: [S1, S2, S3], protocol: "classes:thesis.Order", settings: {bug: none}}
      service: {class: "classes:thesis.Tickets"}
      switches: [S1, S2, S3]
      hosts:
        - {client: c1, on: S1}
        - {service-host: h1, on: S1}
        - {service-host: h2, on: S2}
        - {service-host: h3, on: S3}
      links: [{between: [S1, S2]}, {between: [S2, S3]}, {between: [S1, S3]}]
      """;

  private Thesis() {}

  /** Compiles the project into the folder's {@code classes}, and returns its fabric file. */
  static Path writeInto(Path folder) throws IOException {
    Files.createDirectories(folder);
    int code =
        ToolProvider.getSystemJavaCompiler()
            .run(
                null,
                null,
                null,
                "-proc:none",
                "-d",
                folder.resolve("classes").toString(),
                Files.writeString(folder.resolve("Order.java"), ORDER).toString(),
                Files.writeString(folder.resolve("Tickets.java"), TICKETS).toString());
    assertThat(code).isZero();
    return Files.writeString(folder.resolve("fabric.yaml"), FABRIC);
  }
}

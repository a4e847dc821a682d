package io.quorate.ovs.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("real")
final class JavaCommandTest {
  static final class Child {
    public static void main(String[] arguments) {
      System.out.println("{}");
    }
  }

  @Test
  void aChildsAnswerIsNotMixedWithTheWarningsOrLogsOfItsJvm() throws IOException {
    ProcessBuilder builder = new ProcessBuilder(JavaCommand.quick(Child.class, "-Xmx256m"));
    builder.environment().put("JDK_JAVA_OPTIONS", "-Xms64m -XX:NewSize=64m -Xlog:gc");

    Process child = builder.start();

    assertThat(child.getInputStream()).hasContent("{}");
    assertThat(child.errorReader().readAllAsString()).contains("[warning]");
  }
}

package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The builds and scripts that were written for release 0.4. */
@Tag("real")
@Tag("long")
final class ReleasedBuildsIT {
  private static final String MODULE = "io.quorate.fabric";

  @TempDir private Path temp = Path.of("");

  /** As in Maven, only the jars that a descriptor requires are on the module path. */
  @Test
  void aProjectThatRequiresTheFabricModuleCompilesAndRuns()
      throws IOException, InterruptedException {
    String classPath = Files.readString(Invocation.ROOT.resolve("testkit/target/test-class-path"));
    List<String> others = new ArrayList<>(List.of(classPath.strip().split(File.pathSeparator, -1)));
    ModuleFinder ours =
        ModuleFinder.of(
            others.stream()
                .filter(each -> each.contains("/target/") && !each.endsWith("-tests.jar"))
                .map(Path::of)
                .toArray(Path[]::new));
    List<String> required = jars(ours, MODULE).toList();
    others.removeAll(required);
    String modulePath = String.join(File.pathSeparator, required);
    Path descriptor =
        Files.writeString(
            temp.resolve("module-info.java"), "module shop { requires " + MODULE + "; }");
    Path source =
        Files.writeString(
            temp.resolve("Shop.java"),
            """
        package shop;
        public class Shop {
          io.quorate.spi.TextService service;
          io.quorate.fabric.switchapp.SwitchApp app;
          public static void main(String[] args) {
            IO.print(io.quorate.fabric.FabricFile.read(java.nio.file.Path.of(args[0])).name());
          }
        }""");
    String classes = temp + "/classes";
    String[] javac = {"-proc:none", "-p", modulePath, "-d", classes, "" + descriptor, "" + source};

    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, javac)).isZero();
    Invocation run =
        Invocation.of(
            temp,
            List.of(
                System.getProperty("java.home") + "/bin/java",
                "--class-path=" + String.join(File.pathSeparator, others),
                "--module-path=" + modulePath + File.pathSeparator + classes,
                "--module=shop/shop.Shop",
                Invocation.ROOT + "/fabrics/wan-three.yaml"));
    assertThat(run.out()).as(run.err()).isEqualTo("wan-three");
  }

  private static Stream<String> jars(ModuleFinder finder, String name) {
    return finder.find(name).stream()
        .flatMap(
            module ->
                Stream.concat(
                    Stream.of(Path.of(module.location().orElseThrow()).toString()),
                    module.descriptor().requires().stream()
                        .flatMap(each -> jars(finder, each.name()))));
  }

  @Test
  void aTierWithoutLiveTestsRefusesToRequireThem() throws IOException, InterruptedException {
    // A copy of the script cannot start the tests again, even if it fails to refuse.
    Path script = Files.copy(Invocation.ROOT.resolve("test"), temp.resolve("test"));

    Invocation test = Invocation.of(temp, List.of("bash", "" + script, "-Dquorate.live=required"));

    assertThat(test.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(test.err()).hasLineCount(1).contains("--real");
  }
}

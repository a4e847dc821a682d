package io.quorate.fabric.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The file that keeps the tables which apps were given. */
final class TablesFileTest {

  @TempDir private Path temp = Path.of("");

  private TablesFile tables = new TablesFile(temp);

  @BeforeEach
  void beside() {
    tables = TablesFile.beside(temp.resolve("campus.yaml"));
    assertThat(tables.path()).isEqualTo(temp.resolve("campus.tables"));
  }

  private PipelineDesign kept(String text) {
    PipelineDesign design =
        tables.numbered(PipelineFile.parse(new TextFile("campus.yaml", text)).design());
    tables.keep(design);
    return design;
  }

  private String content() throws IOException {
    try (Stream<Path> files = Files.list(temp)) {
      assertThat(files).as("nothing half-written").containsExactly(tables.path());
    }
    return Files.readString(tables.path());
  }

  @Test
  void aNewAppMovesNoOther() throws IOException {
    kept("classifier: {goto: L2}\nL2: {goto: L3}\nL3:\n");
    assertThat(content())
        .isEqualTo(
            """
            # Tables that were given to apps, so that a new one moves no other.
            classifier: 0
            L2: 10
            L3: 20
            """);

    PipelineDesign more = kept("classifier: {goto: VLAN}\nVLAN: {goto: L2}\nL2: {goto: L3}\nL3:\n");
    assertThat(more.apps()).extracting(App::table).containsExactly(0, 5, 10, 20);
    assertThat(content()).endsWith("L3: 20\nVLAN: 5\n");
  }

  @Test
  void handsMayChangeItAndTheirNotesStay() throws IOException {
    String edited = "# Ours\nL3: 200   # as on the old switch\n\nL2: 7\nclassifier: 0\nARP: 9\n";
    Files.writeString(tables.path(), edited);

    PipelineDesign design = kept("classifier: {goto: L2}\nL2: {goto: L3}\nL3:\n");
    assertThat(design.apps()).extracting(App::table).containsExactly(0, 7, 200);
    assertThat(content()).as("ARP may come back").isEqualTo(edited);

    kept("classifier: {goto: L2}\nL2: {table: 9, goto: L3}\nL3:\n");
    assertThat(content()).isEqualTo("# Ours\nL3: 200   # as on the old switch\n\nclassifier: 0\n");

    Files.writeString(tables.path(), "{L3: 30, classifier: 0}\n");
    kept("classifier: {goto: L2}\nL2: {goto: L3}\nL3:\n");
    assertThat(content()).contains("L3: 30\n", "L2: 15\n");
  }

  @Test
  void whoWritesAllTablesNeedsNone() {
    kept("classifier: {table: 0, goto: L2}\nL2: {table: 1}\n");

    assertThat(tables.path()).doesNotExist();
  }

  @Test
  void aWrongOneIsToldAndLeftAlone() throws IOException {
    for (String wrong : new String[] {"L2: many\n", "L2: 3\nL3: 3\n", "- L2\n", "L2: 254\n"}) {
      Files.writeString(tables.path(), wrong);

      assertThatThrownBy(() -> kept("classifier: {goto: L2}\nL2:\n"))
          .hasMessageStartingWith(tables.path() + ":");
      assertThat(content()).isEqualTo(wrong);
    }
    Files.writeString(tables.path(), "# nothing yet\n");
    kept("classifier: {goto: L2}\nL2:\n");
    assertThat(content()).contains("L2: 10\n");
  }

  @Test
  void whereItCannotBeWrittenThePipelineIsAsGood() {
    TablesFile nowhere = TablesFile.beside(temp.resolve("missing/campus.yaml"));
    PipelineDesign design = PipelineDesign.builder().app("L2").design();

    assertThat(nowhere.numbered(design)).isEqualTo(design);
    assertThatThrownBy(() -> nowhere.keep(design)).isInstanceOf(UncheckedIOException.class);
  }
}

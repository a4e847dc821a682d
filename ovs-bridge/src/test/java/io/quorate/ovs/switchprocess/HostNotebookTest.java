package io.quorate.ovs.switchprocess;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.json.JsonText;
import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.supervision.HostStatus;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HostNotebookTest {

  @TempDir Path folder;

  private HostNotebook open() {
    return new HostNotebook(folder.resolve("notes.json"), _ -> {});
  }

  @Test
  void eventsAndLossesOutlastTheProcess() {
    HostNotebook first = open();
    first.note(new HostEvent(HostEvent.Kind.CONTRADICTED, "h1", "h1 answered \"no\""));
    first.write(Map.of("too long", 2L));

    HostNotes notes = open().notes(Map.of("too long", 3L));

    assertThat(notes.describeLosses()).containsExactly("5 too long");
    assertThat(notes.describe(List.of(new HostStatus("h1", HostStatus.State.IN_STEP, 9, 0, ""))))
        .containsExactly("h1 is in step again; earlier: h1 answered \"no\"");
  }

  @Test
  void aFloodOfEventsKeepsTheFirstOfEachKindAndTheLatest() {
    HostNotebook notebook = open();
    notebook.note(new HostEvent(HostEvent.Kind.RESTARTED, "h2", "h2 restarted"));
    for (int i = 0; i < 1_000; i++) {
      notebook.note(new HostEvent(HostEvent.Kind.SILENT, "h1", i + " " + "\\".repeat(1_000)));
    }

    HostNotes notes = notebook.notes(Map.of());

    assertThat(notes.events().stream().map(each -> each.text().split(" ", -1)[0]))
        .startsWith("h2", "0")
        .endsWith("998", "999");
    assertThat(JsonText.write(notes)).as("fits a control socket").hasSizeLessThan(65_000);
  }

  @Test
  void theLatestFatalRequestIsShownWholeAndAPastFullDiskIsNot() {
    HostNotebook notebook = open();
    String path = "/long".repeat(80);
    notebook.note(new HostEvent(HostEvent.Kind.DISK_FULL, "", "full"));
    for (int i = 0; i < 200; i++) {
      notebook.note(new HostEvent(HostEvent.Kind.FATAL, "", i + path));
    }
    for (int i = 0; i < 200; i++) {
      notebook.note(new HostEvent(HostEvent.Kind.SAVED, "h1", "saved"));
    }

    assertThat(notebook.notes(Map.of()).describe(List.of())).containsExactly("earlier: 199" + path);
  }

  @Test
  void aFailedSaveIsShownUntilASaveSucceeds() {
    List<HostStatus> hosts = List.of(new HostStatus("h1", HostStatus.State.IN_STEP, 9, 0, ""));
    HostNotebook notebook = open();
    notebook.note(new HostEvent(HostEvent.Kind.NEEDS_HELP, "h1", "h1 cannot be saved: no room"));
    notebook.note(new HostEvent(HostEvent.Kind.BACK, "h1", "back"));
    assertThat(notebook.notes(Map.of()).describe(hosts))
        .containsExactly("h1 cannot be saved: no room");

    notebook.note(new HostEvent(HostEvent.Kind.SAVED, "h1", "saved"));
    assertThat(notebook.notes(Map.of()).describe(hosts)).isEmpty();
  }
}

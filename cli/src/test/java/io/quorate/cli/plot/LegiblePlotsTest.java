package io.quorate.cli.plot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Browser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A browser measures the texts of many plots on one page. */
@Tag("browser")
final class LegiblePlotsTest {

  /** The lines of one text may touch, so each box loses the room above and below its letters. */
  private static final String FAULTS =
      """
      [...document.querySelectorAll('body > svg')].flatMap((plot, number) => {
        const sheet = plot.getBoundingClientRect();
        const texts = [...plot.querySelectorAll('text')].filter(text => text.textContent.trim());
        const boxes = texts.map(text => text.getBoundingClientRect());
        const meet = (a, b) => a.left + 3 < b.right - 3 && b.left + 3 < a.right - 3
            && a.top + 3 < b.bottom - 3 && b.top + 3 < a.bottom - 3;
        const isCut = a => a.left + 3 < sheet.left || a.right - 3 > sheet.right
            || a.top + 3 < sheet.top || a.bottom - 3 > sheet.bottom;
        return texts
            .filter((_, at) => isCut(boxes[at]) || boxes.slice(0, at).some(it => meet(it, boxes[at])))
            .map(text => `plot ${number}: ${text.textContent.trim()}`);
      }).join('; ')
      """;

  @TempDir private Path temp;

  private String faultsOf(String plots) throws IOException {
    Path page = Files.writeString(temp.resolve("plots.html"), "<meta charset=utf-8>" + plots);
    try (Browser browser = new Browser(temp.resolve("profile"))) {
      browser.load(page.toUri().toString());
      assertThat(browser.complaints()).isEmpty();
      return browser.evaluate(FAULTS);
    }
  }

  @Test
  void noTextIsCutOffOrOverlaps() throws IOException {
    String narrowed = Samples.members().svg().replace("0 0 520", "200 0 520");
    String plots =
        Stream.concat(Samples.all().values().stream(), Samples.drawn().stream())
            .map(Plot::svg)
            .collect(Collectors.joining());

    assertThat(faultsOf(narrowed + plots).split("; "))
        .as("only the plot that the test has cut off")
        .allMatch(each -> each.startsWith("plot 0: "));
  }
}

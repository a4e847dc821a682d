package io.quorate.fabric.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.controller.Store.Item;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stores that are too large to be rewritten for each change. */
final class DiskStoreTest {

  private final Map<String, Item> items = new TreeMap<>();
  private Store store;
  private Path file;

  @BeforeEach
  void fill(@TempDir Path directory) {
    store = Store.onDisk(directory);
    file = directory.resolve("app.store");
    for (int i = 0; i <= DiskStore.SMALL + 10; i++) {
      items.put("k" + i, new Item("k" + i, "v", i));
    }
    store.save("app", all());
  }

  private List<Item> all() {
    return List.copyOf(items.values());
  }

  private void change(Item put, String removed) {
    items.put(put.key(), put);
    items.remove(removed);
    store.change("app", List.of(put), List.of(removed), this::all);
  }

  @Tag("slow")
  @Test
  void aChangeAddsOneLineUntilTheFileIsRewritten() throws IOException {
    String before = Files.readString(file);
    change(new Item("a\tb", "é\n", 7), "k1");
    assertThat(Files.readString(file)).startsWith(before).hasLineCount(items.size() + 3);
    for (int i = 0; i < items.size(); i++) {
      change(new Item("k2", "v" + i, i), "");
    }
    assertThat(Files.readAllLines(file)).hasSizeLessThan(2 * items.size());
    assertThat(store.load("app")).containsExactlyInAnyOrderElementsOf(all());
  }

  @Test
  void aTornChangeIsLostWholeAndOtherDamageIsRefused() throws IOException {
    change(new Item("first", "1", 7), "k1");
    List<Item> before = all();
    int length = Files.readString(file).length();
    change(new Item("second", "2", 7), "k2");
    String text = Files.readString(file);
    for (int end = length; end < text.length() - 1; end++) {
      assertThat(DiskStore.parse("f", text.substring(0, end)))
          .hasSameSizeAs(before)
          .contains(new Item("k2", "v", 2));
    }
    for (String damaged : List.of(text.replace("first", "firth"), text.substring(0, 100))) {
      assertThatThrownBy(() -> DiskStore.parse("f", damaged)).isInstanceOf(BadFile.class);
    }
  }

  @Test
  void aFileThatIsTornOrGoneIsNotAppendedTo() throws IOException {
    Files.delete(file);
    change(new Item("first", "1", 7), "k1");
    Files.writeString(file, Files.readString(file) + "torn");
    store = Store.onDisk(file.resolveSibling(""));
    change(new Item("second", "2", 7), "k2");
    assertThat(store.load("app")).containsExactlyInAnyOrderElementsOf(all());
  }

  @Test
  void aStoredFileOfFormatTwoOpens() {
    String text = "quorate app store 2\na\t1\t5\nb\t2\t6\nchanges\na4aaf599\t1\tc\t3\t7\ta\n";
    assertThat(DiskStore.parse("f", text))
        .containsExactly(new Item("b", "2", 6), new Item("c", "3", 7));
  }
}

package io.quorate.store.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.store.Store;
import io.quorate.store.StoreConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Starts with etcd's flags and variables, where the command without them has a store. */
@Tag("real")
final class UsualStoreTest {

  @TempDir private static Path usual = Path.of("");

  private final List<String> notes = new ArrayList<>();

  @BeforeAll
  static void foundTheStore() {
    Store.open(StoreConfig.of(usual)).close();
  }

  /** The directory that the member gets. */
  private Path directory(String setting, Path usualDirectory) {
    EtcdFlags flags = new EtcdFlags();
    String[] parts = setting.split("=", 2);
    if (setting.startsWith("-")) {
      flags.take(List.of(setting));
    } else {
      flags.addVariables(Map.of(parts[0], parts[1]));
    }
    new EtcdMember(flags, notes::add, Duration.ZERO).keepTo(usualDirectory);
    return flags.dataDirectory().path();
  }

  @ParameterizedTest
  @CsvSource({
    "ETCD_NAME=north, north.etcd",
    "ETCD_INITIAL_CLUSTER_TOKEN=a, default.etcd",
    "--election-timeout=500, default.etcd"
  })
  void whatNamesNoDirectoryKeepsToItAndSaysSo(String setting, Path otherwise) {
    assertThat(directory(setting, usual)).isEqualTo(usual);
    assertThat(directory(setting, usual.resolve("none"))).isEqualTo(otherwise);
    assertThat(notes).singleElement().asString().startsWith(setting.split("=", 2)[0]);
  }

  @Test
  void aVariableThatNamesAnotherDirectoryIsRefused() {
    assertThatThrownBy(() -> directory("ETCD_DATA_DIR=elsewhere", usual))
        .hasMessageStartingWith("ETCD_DATA_DIR")
        .hasMessageContaining("would be in elsewhere, but %s has a store", usual);
  }

  @Test
  void aNameWhoseDirectoryHasAStoreTooIsRefused(@TempDir Path folder) {
    Store.open(StoreConfig.of(folder.resolve("north.etcd"))).close();

    assertThatThrownBy(() -> directory("ETCD_NAME=" + folder.resolve("north"), usual))
        .hasMessageStartingWith("ETCD_NAME")
        .hasMessageContaining("north.etcd, but %s has a store", usual);
  }

  @Test
  void theCommandLineMayChooseAnotherDirectoryAndAVariableTheSame() {
    assertThat(directory("--name=a", usual)).hasToString("a.etcd");
    assertThat(directory("--data-dir=a", usual)).hasToString("a");
    assertThat(directory("ETCD_DATA_DIR=" + usual + "/.", usual).normalize()).isEqualTo(usual);
    assertThat(notes).isEmpty();
  }

  @Test
  void aStartAsEtcdLeavesItOnlyForANamedDirectory() {
    EtcdFlags flags = new EtcdFlags();
    EtcdMember member = new EtcdMember(flags, notes::add, Duration.ZERO);

    assertThatThrownBy(() -> member.refuseToLeave(usual))
        .hasMessageContaining("the empty default.etcd, though " + usual);

    flags.take(List.of("--data-dir=chosen"));
    member.refuseToLeave(usual);
  }

  @Test
  void aStartAsEtcdGoesOnBesideAFolderWithoutAStoreOrWithItsOwnData(@TempDir Path folder)
      throws IOException {
    EtcdFlags flags = new EtcdFlags();
    flags.take(List.of("--name=" + folder.resolve("north")));
    EtcdMember member = new EtcdMember(flags, notes::add, Duration.ZERO);
    Files.writeString(folder.resolve("prices.csv"), "tea,3");
    member.refuseToLeave(folder);

    assertThatThrownBy(() -> member.refuseToLeave(usual)).hasMessageContaining("north.etcd");
    Store.open(StoreConfig.of(folder.resolve("north.etcd"))).close();
    member.refuseToLeave(usual);
  }
}

package io.quorate.cli.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each check of the promise can fail: a small project is released, and then changed. */
final class PromiseTest {

  private static final String PACKAGE = "core/src/main/java/io/quorate/paxos/";
  private static final String OFFERED = "Offered to programs, except for {@code Hidden}.";

  private final Path checkout;

  PromiseTest(@TempDir Path checkout) {
    this.checkout = checkout;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          class A { public void m() {} }            | class A { void m() {} }                    | m(): void
          class A { public int m(); }               | class A { public long m(); }               | m(): int
          class A { public void m(List<Long> a); }  | class A { public void m(List<Byte> a); }   | m(java.util.List<Long>)
          class A { public void m(int... a); }      | class A { public void m(int[] a); }        | m(int...)
          class A { public static void m(); }       | class A { public void m(); }               | static m()
          class A { public void m(); }              | class A { public final void m(); }         | m(): void
          class A { public void m(); }              | class A { public void m() throws Exception; } | m(): void
          class A { protected void m(); }           | class A {}                                 | protected m()
          class A { public int f; }                 | class A { public final int f; }            | f: int
          class A {}                                | final class A {}                           | extensible
          class A {}                                | abstract class A {}                        | new()
          class A {}                                | class A { public A(int a) {} }             | new()
          class A<T> {}                             | class A<T extends Number> {}               | class<T>
          class A implements Cloneable {}           | class A {}                                 | extends Cloneable
          class A { public static class B {} }      | class A { public class B {} }              | A.B: class
          class A extends B {} class B { public int f; } | class A extends B {} class B {}       | f: int
          enum A { X, Y }                           | enum A { X }                               | static Y
          record A(int x) {}                        | record A(int x, int y) {}                  | new(int x)
          record A(int x) {}                        | record A(int x, int y) { public A(int x) {} } | keeps its components
          record A(int x, int y) {}                 | record A(int y, int x) {}                  | new(int x, int y)
          interface A { void m(); }                 | interface A { default void m() {} }        | functional
          interface A { default void m() {} }       | interface A { void m(); }                  | m(): void
          interface A {}                            | interface A { void m(); }                  | needs a body
          interface A {}                            | interface A extends Runnable {}            | needs a body
          abstract class A {}                       | abstract class A { protected abstract void m(); } | needs a body
          class A {}                                | class A { public List<Hidden> m(); }       | internal paxos.Hidden
          class A {}                                | class A extends Hidden {}                  | internal paxos.Hidden
          class A {}                                | class A { public B f; } class B {}         | internal paxos.B
          """)
  @Tag("long")
  void aBreakIsReportedAlsoAfterAnUpdate(String before, String after, String message)
      throws IOException {
    release("A", before);

    changed("A", after).update();

    assertThat(new Promise(checkout).violations()).anyMatch(each -> each.contains(message));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          record X(int a) implements Effect {} record Y() implements Effect {} | permits only
          record X(int a, int b) implements Effect { public X(int a) {} }      | components only (a)
          """)
  void effectsGetNoNewKindsOrComponents(String kinds, String message) throws IOException {
    release("Effect", "sealed interface Effect { record X(int a) implements Effect {} }");

    assertThat(changed("Effect", "sealed interface Effect { " + kinds + " }").violations())
        .filteredOn(each -> !each.contains("keeps its components")) // Every record has that rule.
        .singleElement()
        .asString()
        .contains(message);
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          class A {}                          | class A { public void m() {} }
          final class A {}                    | class A {}
          enum A { X }                        | enum A { X, Y }
          record A(int x, int y) {}           | record A(int x, int y) { public A(int x) {} }
          interface A { void m(); }           | interface A { void m(); default void n() {} }
          interface A { void m(); void n(); } | interface A { void m(); default void n() {} }
          final class A { public void m(); }  | final class A extends B { public int f; } class B { public void m(); }
          sealed interface A { enum X implements A {} } | sealed interface A { void m(); enum X implements A {} enum Y implements A {} }
          """)
  void anAdditionMustBeListed(String before, String after) throws IOException {
    release("A", before);

    Promise promise = changed("A", after);

    assertThat(promise.violations()).isEmpty();
    assertThat(promise.outdated()).first().asString().contains("run build/api");
    promise.update();
    assertThat(promise.outdated()).isEmpty();
  }

  @Test
  void aTypeMayMoveToAnotherModuleButNotBecomeInternal() throws IOException {
    release("A", "class A {}");

    Files.move(checkout.resolve("core"), checkout.resolve("base"));
    assertThat(new Promise(checkout).violations()).isEmpty();
    Files.move(checkout.resolve("base"), checkout.resolve("core"));

    describe("Internal: may change, except for {@code A}.");
    assertThat(new Promise(checkout).violations()).isEmpty();
    describe("Internal: may change, except for {@code Hidden}.");
    assertThat(new Promise(checkout).violations()).anyMatch(each -> each.endsWith("A: class"));
  }

  @Test
  void theListOfAReleaseCannotBeEditedOrDeleted() throws IOException {
    release("A", "class A {}");
    Path list = checkout.resolve("build/signatures/first.txt");

    Files.writeString(list, Files.readString(list).replace("paxos.A", "paxos.B"));
    assertThatThrownBy(() -> new Promise(checkout)).hasMessageContaining("must not change");
    Files.delete(list);
    assertThatThrownBy(() -> new Promise(checkout)).hasMessageContaining("must not change");
  }

  @Test
  void aPackageCannotOfferATypeThatItDoesNotHave() throws IOException {
    describe("Internal: may change, except for {@code Moved}.");

    assertThatThrownBy(() -> Sources.of(checkout)).hasMessageContaining("names Moved.java");
  }

  /** The steps of docs/guarantees/releases.md. */
  private void release(String type, String declaration) throws IOException {
    describe(OFFERED);
    declare("Hidden", "class Hidden {}");
    write("build/signatures/released.sha256", "");
    changed(type, declaration).update();
    String list = Files.readString(checkout.resolve("build/signatures/unreleased.txt"));
    write("build/signatures/first.txt", list);
    write("build/signatures/released.sha256", Promise.sha256(list) + "  first.txt\n");
    write("build/signatures/unreleased.txt", "");
  }

  private Promise changed(String type, String declaration) throws IOException {
    declare(type, declaration);
    return new Promise(checkout);
  }

  private void declare(String type, String declaration) throws IOException {
    write(
        PACKAGE + type + ".java",
        "package io.quorate.paxos; import java.util.List; public " + declaration);
  }

  private void describe(String status) throws IOException {
    write(PACKAGE + "package-info.java", "/** <p>" + status + " */ package io.quorate.paxos;");
  }

  private void write(String name, String text) throws IOException {
    Path file = checkout.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }
}

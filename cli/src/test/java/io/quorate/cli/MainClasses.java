package io.quorate.cli;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.stream.Stream;

/** The classes of all modules, imported once for the tests that hold rules about them. */
final class MainClasses {

  static final JavaClasses OURS =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .withImportOption(location -> !location.contains("-tests.jar"))
          .importPackages("io.quorate");

  /** The packages of the store that also run in the simulator. */
  static final String[] STORE_LOGIC =
      Stream.of("access", "keys", "machine", "status", "watch")
          .map("io.quorate.store."::concat)
          .toArray(String[]::new);

  /** The packages of the controller that also run in the simulator. */
  static final String[] CONTROL_LOGIC =
      Stream.of("api", "apps", "core", "inventory", "neutron", "records", "resource", "trace")
          .map("io.quorate.control."::concat)
          .toArray(String[]::new);

  private MainClasses() {}

  static DescribedPredicate<JavaClass> named(String... names) {
    return DescribedPredicate.describe(
        String.join(", ", names),
        type -> Stream.of(names).anyMatch(name -> type.getName().equals(name)));
  }
}

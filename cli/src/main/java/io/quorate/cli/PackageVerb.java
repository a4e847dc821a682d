package io.quorate.cli;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The help of {@code quorate package}. In a checkout the launcher hands the work to {@code
 * build/package}, so a call that arrives here has no sources to pack.
 */
@Command(
    name = "package",
    description = {
      "Writes quorate-VERSION.tar.gz and, where dpkg-deb is installed, quorate_VERSION_all.deb,"
          + " each with the launcher, program, manual page, shell completion, fabrics,"
          + " documentation and licences. They need only Java 25. Run it in a source checkout."
    },
    footer = {"  ./quorate package", "  ./quorate package --out dist"})
final class PackageVerb implements Callable<Integer> {

  private final Console console;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description =
          "Directory to write to; existing files with these names are replaced. Default:"
              + " target/package.")
  String out = "";

  @Option(
      names = "--no-site",
      description = "Include the manual only as Markdown, which is much quicker.")
  boolean withoutSite;

  PackageVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    console.complain("package: needs the sources; run ./quorate package in a checkout");
    return ExitCode.BAD_INPUT;
  }
}

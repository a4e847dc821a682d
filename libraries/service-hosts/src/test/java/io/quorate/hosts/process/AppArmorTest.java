package io.quorate.hosts.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code UsersKernelIT} has the real AppArmor. */
final class AppArmorTest {

  @TempDir private Path root = Path.of("");

  @BeforeEach
  void install() throws IOException {
    root = root.toRealPath();
    program("sbin/kea-dhcp4", "");
    program("sbin/named", "");
    program("sbin/memcached", "");
    profile("kea-dhcp4", root + "/{bin,sbin}/kea-dhcp4", "enforce");
    profile("named", root + "/sbin/named", "complain");
    profile("slapd", root + "/sbin/slapd", "enforce");
    profile("odd", "/{a,{b,c}}/odd", "enforce");
  }

  private Path program(String name, String text) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.getParent());
    assertThat(Files.writeString(file, text).toFile().setExecutable(true)).isTrue();
    return file;
  }

  private void profile(String name, String attachment, String mode) throws IOException {
    Path folder = Files.createDirectories(root.resolve("profiles/" + name + ".1"));
    Files.writeString(folder.resolve("name"), name + "\n");
    Files.writeString(folder.resolve("attach"), attachment + "\n");
    Files.writeString(folder.resolve("mode"), mode + "\n");
  }

  private AppArmor appArmor() {
    return new AppArmor(root.resolve("profiles"), root + "/sbin");
  }

  @Test
  void onlyAnEnforcedProfileOfAnInstalledServerIsNamed() {
    assertThat(appArmor().knownServers())
        .containsExactly(new AppArmor.Confined(root.resolve("sbin/kea-dhcp4"), "kea-dhcp4"));
  }

  @Test
  void aProfileWhoseAttachmentIsUnknownGoesByItsName() throws IOException {
    profile("kea-dhcp4", "<unknown>", "enforce");
    profile("cached", "<unknown>", "enforce");
    profile("named", "<unknown>", "enforce");
    Files.writeString(root.resolve("profiles/named.1/name"), root + "/{,s}bin/named");

    assertThat(appArmor().knownServers())
        .extracting(AppArmor.Confined::program)
        .containsExactly(root.resolve("sbin/kea-dhcp4"), root.resolve("sbin/named"));
  }

  @Test
  void aProgramIsFoundBehindAWrapperAScriptAndALink() throws IOException {
    Files.createSymbolicLink(root.resolve("sbin/dhcp"), root.resolve("sbin/kea-dhcp4"));
    Path script = program("serve", "#!/bin/sh\nset -- dhcp -c kea.conf\nexec \"$@\"\n");
    Path wrapper = program("wrapper", "#!/bin/sh\nexec " + script + "\n");

    assertThat(appArmor().explain("A=1 '" + wrapper + "' -d"))
        .contains("the profile kea-dhcp4")
        .endsWith("aa-complain " + root.resolve("sbin/kea-dhcp4"));
  }

  @Test
  void otherServersAndOtherMachinesGetNoAdvice() throws IOException {
    Path script = program("serve", "#!/bin/sh\n# Not kea-dhcp4.\nnamed; memcached\n");

    assertThat(appArmor().explain(script.toString())).isEmpty();
    assertThat(new AppArmor(root.resolve("none"), root + "/sbin").explain("kea-dhcp4")).isEmpty();
  }
}

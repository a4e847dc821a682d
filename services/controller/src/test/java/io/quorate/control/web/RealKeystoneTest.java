package io.quorate.control.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.control.server.ControlConfig;
import io.quorate.control.server.ControlServer;
import io.quorate.control.store.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Debian's Keystone and {@code openstack}. Each user has a project of the same name. */
@Tag("real")
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RealKeystoneTest {

  private static final String SETTINGS =
      """
      [DEFAULT]
      log_file = keystone.log
      [database]
      connection = sqlite:///keystone.db
      sqlite_synchronous = false
      [identity]
      password_hash_rounds = 4
      [fernet_tokens]
      key_repository = keys
      [fernet_receipts]
      key_repository = keys
      """;

  /** Prints its URL once it is set up. A child runs each command, since they change globals. */
  private static final String KEYSTONE =
      """
      import grp, os, pwd, sqlite3, sys
      from wsgiref.simple_server import make_server
      from keystone.cmd import cli
      server = make_server("127.0.0.1", 0, None)
      url = f"http://127.0.0.1:{server.server_port}/v3"
      user, group = pwd.getpwuid(os.getuid()).pw_name, grp.getgrgid(os.getgid()).gr_name
      for command in ["db_sync", f"fernet_setup --keystone-user {user} --keystone-group {group}",
                      f"bootstrap --bootstrap-password admin --bootstrap-public-url {url}"]:
          if os.fork() == 0:
              os.dup2(2, 1)
              cli.main(["keystone-manage", "--config-file", "keystone.conf", *command.split()])
              sys.exit()
          if os.wait()[1]:
              sys.exit(command + " has failed")
      # Keystone leaves reads open, which would block its own writes.
      sqlite3.connect("keystone.db").execute("pragma journal_mode = wal").connection.close()
      from keystone.server import wsgi
      server.set_app(wsgi.initialize_public_application())
      print(url, flush=True)
      server.serve_forever()
      """;

  private final Deque<AutoCloseable> started = new ArrayDeque<>();
  private OpenstackShell shell;
  private Path folder;
  private String url;

  @BeforeAll
  void start(@TempDir Path temporary) throws Exception {
    ServerProcess.require("/usr/lib/python3/dist-packages/keystone", "python3-keystone");
    folder = temporary;
    shell = new OpenstackShell(folder);
    started.push(shell);
    url = startKeystone();
    String file =
        """
        data: data
        listen: 127.0.0.1:0
        switches: {openflow: "127.0.0.1:0", ovsdb: "127.0.0.1:0"}
        keystone: {url: "%s"}
        """
            .formatted(url);
    ControlServer server =
        ControlServer.open(ControlConfig.read(Files.writeString(folder.resolve("c1.yaml"), file)));
    started.push(server);
    server.ready().get();
    // This version's "quota set" looks the other two up, though it does not call them.
    for (String type : List.of("network", "compute", "volumev3")) {
      shell.run(as("admin"), "service create " + type);
      shell.run(as("admin"), "endpoint create " + type + " public " + server.endpoint());
    }
    shell.expect(
        as("admin"),
        """
        network create outside --external
        subnet create outside --network outside --subnet-range 192.0.2.0/24
        """);
  }

  private String startKeystone() throws IOException {
    Files.writeString(folder.resolve("keystone.conf"), SETTINGS);
    Path errors = folder.resolve("errors");
    ProcessBuilder builder = new ProcessBuilder("/usr/bin/python3", "-B", "-c", KEYSTONE);
    builder.environment().clear();
    builder.environment().put("HOME", folder.toString());
    builder.environment().put("OS_KEYSTONE_CONFIG_DIR", folder.toString());
    Process keystone = builder.directory(folder.toFile()).redirectError(errors.toFile()).start();
    started.push(() -> keystone.destroyForcibly().onExit().join());
    String printed = keystone.inputReader(UTF_8).readLine();
    assertThat(printed).as(Files.readString(errors)).startsWith("http://127.0.0.1:");
    return printed;
  }

  @AfterAll
  void stop() throws Exception {
    for (AutoCloseable each : started) {
      each.close();
    }
  }

  private String as(String user) {
    return ("--os-auth-url %s --os-username %s --os-password %2$s --os-project-name %2$s"
            + " --os-user-domain-id default --os-project-domain-id default")
        .formatted(url, user);
  }

  /** Returns the new member's options. */
  private String addMember(String name) throws IOException {
    shell.expect(
        as("admin"),
        """
        project create NAME
        user create NAME --password NAME
        role add member --user NAME --project NAME
        """
            .replace("NAME", name));
    return as(name);
  }

  @Test
  void aMemberBuildsANetworkThatAnotherProjectDoesNotSee() throws IOException {
    String red = addMember("red");
    String blue = addMember("blue");
    String network = shell.run(red, "network create inside -f value -c id");
    shell.expect(
        red,
        """
        subnet create inside --network inside --subnet-range 10.1.0.0/24
        router create way
        router set way --external-gateway outside
        router add subnet way inside
        port create vm --network inside
        floating ip create outside --port vm -f value -c fixed_ip_address => 10.1.0.2
        """);

    for (String kind : List.of("subnet", "port", "router", "floating ip")) {
      assertThat(shell.run(blue, kind + " list -f value")).as(kind).isEmpty();
    }
    assertThat(shell.run(blue, "network list -f value -c Name").lines()).doesNotContain("inside");
    shell.expect(blue, "network show " + network + " => error No Network found");
  }

  @Test
  void aQuotaThatTheCommandSetsBindsTheMember() throws IOException {
    String green = addMember("green");
    shell.run(green, "router create first");

    shell.expect(
        as("admin"),
        """
        quota set green --routers 0 --check-limit => error the project uses 1 routers
        quota set green --routers 1 --subnetpools 5 --rbac-policies 5 --check-limit
        """);

    shell.expect(green, "router create second => error Quota exceeded");
  }

  @Test
  void anApplicationCredentialIsHeldToItsAccessRules() throws IOException {
    Files.writeString(
        folder.resolve("rules.json"),
        """
        [{"service": "network", "method": "GET", "path": "/v2.0/networks"},
         {"service": "identity", "method": "POST", "path": "/**"}]
        """);
    String id =
        shell.run(
            addMember("grey"),
            "application credential create tool --secret s --access-rules rules.json -f value -c id");

    shell.expect(
        "--os-auth-url %s --os-auth-type v3applicationcredential --os-application-credential-id %s"
                .formatted(url, id)
            + " --os-application-credential-secret s",
        """
        network list -f value -c Name => outside
        network create mine => error no access rule for POST
        router list => error no access rule for GET
        """);
  }
}

package io.quorate.control.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.json.JsonObject;
import io.quorate.base.json.JsonText;
import io.quorate.control.server.ControlConfig;
import io.quorate.control.server.ControlServer;
import io.quorate.control.store.ServerProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** OpenStack's own tests of Neutron's API, without IPv6, and with members' own tokens. */
@Tag("long")
@Tag("real")
final class TempestTest {

  /** As docs/built-on/controller-api.md says, for Tempest 33. */
  private static final int PASSING = 121;

  private static final String NEED_AGENTS_OR_SUBNET_POOLS = ".*(AgentManagement|TagsExtTest).*";

  /** Debian's Tempest pauses for ten seconds before it deletes a subnet; that is left out. */
  private static final String RUNNER =
      """
      import unittest, unittest.mock
      import tempest.api.network as network
      top = network.__path__[0].removesuffix("/tempest/api/network")
      with unittest.mock.patch("tempest.lib.services.network.subnets_client.time", create=True):
          class Printer(unittest.TestResult):
              def addSuccess(self, test):
                  print("passed", test.id())
          result = Printer()
          unittest.defaultTestLoader.discover(network.__path__[0], top_level_dir=top).run(result)
      for test, trace in result.errors + result.failures:
          print("failed", test.id(), " ".join(trace.split())[-400:])
      """;

  private final HttpClient http = HttpClient.newHttpClient();

  @Test
  void onlyTestsOfAgentsAndSubnetPoolsFail(@TempDir Path folder) throws Exception {
    ServerProcess.require("/usr/lib/python3/dist-packages/tempest", "python3-tempest");
    Path out = folder.resolve("out");
    try (http;
        SmallKeystone keystone = new SmallKeystone();
        ControlServer server = open(folder, keystone)) {
      server.ready().get();
      keystone.network = server.endpoint();
      configure(folder, keystone);
      ProcessBuilder builder = new ProcessBuilder("/usr/bin/python3", "-B", "-c", RUNNER);
      builder.environment().clear();
      builder.environment().put("TEMPEST_CONFIG_DIR", folder.toString());
      Process tempest =
          builder
              .directory(folder.toFile())
              .redirectErrorStream(true)
              .redirectOutput(out.toFile())
              .start();
      try {
        assertThat(tempest.waitFor()).as(Files.readString(out)).isZero();
      } finally {
        tempest.destroyForcibly();
      }
    }

    List<String> lines = Files.readAllLines(out);
    List<String> failed = lines.stream().filter(line -> line.startsWith("failed ")).toList();
    long passed = lines.stream().filter(line -> line.startsWith("passed ")).count();
    System.out.println(passed + " passed\n" + String.join("\n", failed));
    assertThat(failed).allMatch(line -> line.matches(NEED_AGENTS_OR_SUBNET_POOLS));
    assertThat(passed).isGreaterThanOrEqualTo(PASSING);
  }

  private static ControlServer open(Path folder, SmallKeystone keystone) throws IOException {
    String text =
        """
        data: data
        listen: 127.0.0.1:0
        switches: {openflow: "127.0.0.1:0", ovsdb: "127.0.0.1:0"}
        keystone: {url: "%s"}
        """
            .formatted(keystone.url());
    return ControlServer.open(
        ControlConfig.read(Files.writeString(folder.resolve("c1.yaml"), text)));
  }

  private void configure(Path folder, SmallKeystone keystone) throws Exception {
    String outside =
        call(keystone, "networks", "{'network':{'router:external':true}}")
            .object("network")
            .text("id");
    call(keystone, "subnets", "{'subnet':{'network_id':'" + outside + "','cidr':'192.0.2.0/24'}}");
    String extensions =
        call(keystone, "extensions", "").objects("extensions").stream()
            .map(each -> each.text("alias"))
            .collect(Collectors.joining(","));
    Files.writeString(
        folder.resolve("tempest.conf"), settings(keystone.url(), outside, extensions));
    JsonText.write(
        folder.resolve("accounts.json"),
        Stream.of("red", "blue", "green", "admin-a", "admin-b")
            .map(user ->
                Map.of(
                    "username",
                    user,
                    "project_name",
                    user,
                    "password",
                    "unchecked",
                    "roles",
                    user.startsWith("admin") ? List.of("admin") : List.of()))
            .toList());
  }

  private JsonObject call(SmallKeystone keystone, String collection, String body) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(keystone.network + "/v2.0/" + collection))
            .header("X-Auth-Token", keystone.issue("admin"))
            .method(
                body.isEmpty() ? "GET" : "POST",
                HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
            .build();
    return JsonText.object(http.send(request, HttpResponse.BodyHandlers.ofString()).body());
  }

  private static String settings(String identity, String outside, String extensions) {
    return """
    [DEFAULT]
    log_file = tempest.log
    [oslo_concurrency]
    lock_path = locks
    [auth]
    use_dynamic_credentials = false
    test_accounts_file = accounts.json
    admin_username = admin
    admin_project_name = admin
    admin_password = unchecked
    admin_domain_name = Default
    [identity]
    uri_v3 = %s
    region = here
    v3_endpoint_type = public
    [service_available]
    neutron = true
    nova = false
    [network]
    public_network_id = %s
    [network-feature-enabled]
    ipv6 = false
    port_security = true
    api_extensions = %s
    """
        .formatted(identity, outside, extensions);
  }
}

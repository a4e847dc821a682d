package io.quorate.control.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.json.JsonText;
import io.quorate.fixture.Browser;
import io.quorate.fixture.DummyOvs;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page in Chromium, on a controller with a real Open vSwitch. */
@Tag("browser")
final class ControlPageTest {

  private static final String TOKEN = "for-the-test";
  private static final String MARKUP = "<img src=x onerror=alert(1)>";

  private final HttpClient http = HttpClient.newHttpClient();
  private String endpoint = "";

  @Test
  void showsChangesAsTheyHappenAndFollowsAPacket(@TempDir Path folder) throws Exception {
    try (DummyOvs ovs = DummyOvs.start(Files.createDirectory(folder.resolve("ovs")));
        Browser browser = new Browser(folder.resolve("profile"))) {
      ovs.addBridge("br-int", 1, 2);
      ovs.tool("ovs-vsctl", "set", "open", ".", "external_ids:quorate-name=s1");
      Files.writeString(folder.resolve("tokens"), TOKEN + "\nfor-the-shop shop member\n");
      Path file =
          Files.writeString(
              folder.resolve("c1.yaml"),
              "{data: d, listen: '127.0.0.1:0', tokens-file: tokens, switches: {openflow: '127.0.0.1:0', ovsdb: '127.0.0.1:0'}}");
      ControlConfig config = ControlConfig.read(file).withDialledSwitch(ovs.databaseSocket());
      try (ControlServer server = ControlServer.open(config)) {
        endpoint = server.endpoint();
        server.ready().get();
        signIn(browser);
        String web = watchPortsComeUp(browser, ovs);
        follow(browser, web);
        filter(browser);
        seeAsMember(browser);
        // The browser logs the refusals of the missing token, the nonsense and the member.
        assertThat(browser.complaints()).allMatch(line -> line.matches(".*status of 40[013].*"));
      }
      await(browser, "#outcome", "Offline");
      assertThat(browser.text("#ports")).contains("web");
    }
  }

  private void signIn(Browser browser) throws IOException {
    browser.open(endpoint + "/");
    await(browser, "#headline", "Enter one of the tokens");
    submit(browser, "token", TOKEN);
    await(browser, "#headline", "Switches up: 1 of 1");
  }

  private String watchPortsComeUp(Browser browser, DummyOvs ovs) throws Exception {
    String blue = create("network", "{'name':'blue','project_id':'shop'}");
    create(
        "subnet",
        "{'network_id':'%s','project_id':'shop','ip_version':4,'cidr':'10.1.0.0/24'}"
            .formatted(blue));
    String web = createPort(blue, "shop", "web", "{'ip_address':'10.1.0.5'}");
    createPort(blue, "shop", "db", "{'ip_address':'10.1.0.6'}");
    createPort(create("network", "{'name':'red','project_id':'lab'}"), "lab", MARKUP, "");
    await(browser, "#headline", "Ports active: 0 of 3");
    assertThat(browser.text("#facts")).contains("2 tenants", "2 networks");
    assertThat(browser.text("#ports")).contains(MARKUP);
    assertThat(browser.evaluate("document.images.length")).isEqualTo("0");

    ovs.tool("ovs-vsctl", "set", "interface", "br-int-1", "external_ids:iface-id=web");
    ovs.tool("ovs-vsctl", "set", "interface", "br-int-2", "external_ids:iface-id=db");
    await(browser, "#headline", "Ports active: 2 of 3");
    assertThat(count(browser, ".node.ports.good")).isEqualTo(2);
    assertThat(count(browser, "svg path")).as("three ports in networks, two on s1").isEqualTo(5);
    return web;
  }

  private static void follow(Browser browser, String web) throws IOException {
    browser.evaluate("location.hash = '#ports/" + web + "'");
    await(browser, "#pane", "Port web");
    submit(browser, "packet", "nonsense");
    await(browser, "#steps", "nonsense");
    submit(browser, "packet", "10.1.0.6");
    await(browser, "#steps", "to port db");
    assertThat(browser.text("#steps")).contains("s1, from br-int-1");
    assertThat(count(browser, ".node.taken")).isEqualTo(3);
  }

  private static void filter(Browser browser) {
    browser.search("10.1.0.6");
    assertThat(browser.text("#ports")).contains("db").doesNotContain("web");
    browser.search("");
    browser.evaluate("tenant.value = 'shop'; tenant.dispatchEvent(new Event('change'))");
    assertThat(browser.text("#topology")).contains("blue").doesNotContain("red");
  }

  private void seeAsMember(Browser browser) throws Exception {
    String outside = create("network", "{'project_id':'lab','router:external':true}");
    create("subnet", "{'network_id':'%s','cidr':'192.0.2.0/24'}".formatted(outside));
    create("floatingip", "{'floating_network_id':'%s','project_id':'lab'}".formatted(outside));
    await(browser, "#topology", "192.0.2.0/24");
    await(browser, "#facts", "3 networks");
    assertThat(browser.text("#facts")).contains("2 tenants");

    browser.evaluate("sessionStorage.setItem('token', 'for-the-shop')");
    browser.reload();
    await(browser, "#headline", "Ports active: 2 of 2");
    submit(browser, "packet", "10.1.0.6");
    await(browser, "#steps", "to port db");
    assertThat(browser.evaluate("document.body.innerText"))
        .contains("blue", "subnet hidden")
        .doesNotContain("no subnet", "s1", "br-int", "onerror", "undefined", "Switches");
  }

  private static int count(Browser browser, String selector) {
    return Integer.parseInt(
        browser.evaluate("document.querySelectorAll('" + selector + "').length"));
  }

  private static void submit(Browser browser, String input, String text) {
    browser.evaluate("%s.value = '%s'; %1$s.form.requestSubmit()".formatted(input, text));
  }

  private static void await(Browser browser, String selector, String text) throws IOException {
    DummyOvs.await(selector + " never shows " + text, () -> browser.text(selector).contains(text));
  }

  private String createPort(String network, String project, String name, String address)
      throws Exception {
    return create(
        "port",
        "{'network_id':'%s','project_id':'%s','name':'%s','fixed_ips':[%s]}"
            .formatted(network, project, name, address));
  }

  private String create(String kind, String fields) throws Exception {
    String body = ("{'" + kind + "':" + fields + "}").replace('\'', '"');
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(endpoint + "/v2.0/" + kind + "s"))
            .headers("Content-Type", "application/json", "X-Auth-Token", TOKEN)
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build();
    HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201);
    return JsonText.object(answer.body()).object(kind).text("id");
  }
}

package com.example;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.json.JsonText;
import io.quorate.control.ControlModule;
import io.quorate.control.inventory.InterfaceRecord;
import io.quorate.control.inventory.SwitchRecord;
import io.quorate.control.server.ControlConfig;
import io.quorate.control.server.ControlServer;
import io.quorate.trunk.config.Address;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BlocksTest {

  private static final Path SOURCE =
      Path.of(
          System.getProperty("quorate.root", ".."),
          "examples/src/main/java/com/example/Blocks.java");

  private final HttpClient client = HttpClient.newHttpClient();
  private String endpoint = "";

  /** Under a name of equal length that is not on the class path, so only the jar has it. */
  private static void pack(Path jar) throws IOException {
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      for (Class<?> each : Blocks.class.getNestMembers()) {
        String name = each.getName().replace('.', '/') + ".class";
        try (InputStream in = Blocks.class.getClassLoader().getResourceAsStream(name)) {
          out.putNextEntry(new JarEntry(name.replace("com/example", "org/example")));
          String bytes = new String(in.readAllBytes(), ISO_8859_1);
          out.write(bytes.replace("com/example", "org/example").getBytes(ISO_8859_1));
        }
      }
      out.putNextEntry(new JarEntry("META-INF/services/" + ControlModule.class.getName()));
      out.write("org.example.Blocks\n".getBytes(ISO_8859_1));
    }
  }

  private String call(int status, String method, String path, String body) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(endpoint + path))
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
            .build();
    HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
    return response.body();
  }

  private String create(String type, String fields) throws Exception {
    String body = call(201, "POST", "/v2.0/" + type + "s", "{'" + type + "':{" + fields + "}}");
    return JsonText.object(body).object(type).text("id");
  }

  private static void plug(ControlServer server, List<String> ports) {
    server
        .transact(edit -> {
          edit.put(SwitchRecord.key("s1"), new SwitchRecord("s1", "0".repeat(16), "", false));
          for (int i = 1; i <= ports.size(); i++) {
            edit.put(
                InterfaceRecord.key("s1", "tap" + i),
                new InterfaceRecord("s1", "tap" + i, i, ports.get(i - 1), false, true, ""));
          }
          return true;
        })
        .join();
  }

  @Tag("real")
  @Test
  void aJarAddsItsResourceAndItsApp(@TempDir Path folder) throws Exception {
    pack(folder.resolve("blocks.jar"));
    Path file =
        Files.writeString(
            folder.resolve("c1.yaml"), "data: data\nswitches: {}\njars: [blocks.jar]\n");
    ControlConfig config = ControlConfig.read(file).withListen(new Address("127.0.0.1", 0));
    try (client;
        ControlServer server = ControlServer.open(config)) {
      server.ready().get();
      endpoint = server.endpoint();
      String network = "'network_id':'" + create("network", "") + "'";
      create("subnet", network + ",'cidr':'10.0.0.0/24'");
      String sender = create("port", network);
      String receiver = create("port", network);
      plug(server, List.of(sender, receiver));
      String path = "/v2.0/ports/" + sender + "/path?packet=icmp,nw_dst=10.0.0.3";
      assertThat(call(200, "GET", path, "")).contains(receiver);

      call(400, "POST", "/v2.0/blocks", "{'block':{'port':'" + sender + "','prefix':'::/0'}}");
      String block = create("block", "'port':'" + sender + "','prefix':'10.0.0.3/32'");
      assertThat(call(200, "GET", path, "")).contains("Blocks").doesNotContain(receiver);
      assertThat(call(200, "GET", "/openapi.json", "")).contains("/v2.0/blocks/{id}");

      call(204, "DELETE", "/v2.0/ports/" + sender, "");
      assertThat(call(404, "GET", "/v2.0/blocks/" + block, "")).contains("BlockNotFound");
    }
  }

  @Test
  void theExampleIsShort() throws IOException {
    assertThat(Files.readAllLines(SOURCE)).hasSizeLessThanOrEqualTo(80);
  }
}

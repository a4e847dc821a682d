import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;

/**
 * PUT stores an upload under its path, and GET returns the upload. Like most Java servers, this one
 * uses a pool of threads, the clock, random ids and a temporary folder.
 */
public final class Uploads {
  private final Path folder;
  private final Map<String, Path> files = new ConcurrentHashMap<>();

  private Uploads(Path folder) {
    this.folder = folder;
  }

  public static void main(String[] arguments) throws IOException {
    int port = Integer.parseInt(System.getenv("SERVICE_PORT"));
    HttpServer server = HttpServer.create(new InetSocketAddress(port), 0);
    server.createContext("/", new Uploads(Files.createTempDirectory("uploads"))::answer);
    server.setExecutor(Executors.newCachedThreadPool());
    server.start();
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      if (exchange.getRequestMethod().equals("PUT")) {
        byte[] upload = exchange.getRequestBody().readAllBytes();
        files.put(path, Files.write(folder.resolve(UUID.randomUUID().toString()), upload));
      }
      Path file = files.get(path);
      if (file == null) {
        exchange.sendResponseHeaders(404, -1);
        return;
      }
      exchange.getResponseHeaders().set("ETag", "\"" + file.getFileName() + "\"");
      exchange.sendResponseHeaders(200, Files.size(file));
      Files.copy(file, exchange.getResponseBody());
    }
  }
}

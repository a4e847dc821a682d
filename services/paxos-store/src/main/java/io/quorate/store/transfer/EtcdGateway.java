package io.quorate.store.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import com.google.protobuf.util.JsonFormat;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.quorate.store.proto.TokenResponse;
import io.quorate.store.proto.UserRequest;
import io.quorate.store.proto.WatchCreateRequest;
import io.quorate.store.proto.WatchRequest;
import io.quorate.store.proto.WatchResponse;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.pem.PemFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** A blocking client of one etcd's JSON gateway. Its exceptions say what went wrong in one line. */
public final class EtcdGateway implements AutoCloseable {

  /**
   * PEM files, each of which may be absent.
   *
   * @param trust the authorities of the server's certificate, instead of Java's
   */
  public record Tls(@Nullable Path trust, @Nullable Path certificate, @Nullable Path key) {

    public boolean isUsed() {
      return trust != null || certificate != null || key != null;
    }

    /** Throws IllegalArgumentException for a wrong file. */
    public SSLContext load() throws SSLException {
      SslContextBuilder builder = SslContextBuilder.forClient().sslProvider(SslProvider.JDK);
      if (trust != null) {
        builder.trustManager(PemFiles.certificates(trust));
      }
      if (certificate != null && key != null) {
        List<X509Certificate> chain = PemFiles.certificates(certificate);
        builder.keyManager(PemFiles.key(key, chain.getFirst()), chain);
      } else if (certificate != null || key != null) {
        throw new IllegalArgumentException("a client certificate and its key go together");
      }
      return ((JdkSslContext) builder.build()).context();
    }
  }

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration ANSWER_TIMEOUT = Duration.ofMinutes(2);
  private static final String AUTHENTICATE = "auth/authenticate";
  private static final String RESULT = "{\"result\":";
  private static final int REFUSAL_BYTES_MAX = 4096;
  private static final int QUOTED_CHARACTERS_MAX = 200;
  private static final JsonFormat.Parser PARSER = JsonFormat.parser().ignoringUnknownFields();
  private static final JsonFormat.Printer PRINTER =
      JsonFormat.printer().preservingProtoFieldNames();

  private final String url;
  private final HttpClient http;
  private volatile @Nullable String token;

  /**
   * Does not connect yet. Throws IllegalArgumentException for a wrong endpoint or file.
   *
   * @param endpoint a host and a port; without a scheme, TLS is used if it has files
   */
  public EtcdGateway(String endpoint, Tls tls) throws IOException {
    if (endpoint.startsWith("http://") && tls.isUsed()) {
      throw new IllegalArgumentException("TLS files need an endpoint that begins with https://");
    }
    boolean isSecure = tls.isUsed() || endpoint.startsWith("https://");
    Address address = Address.parse(endpoint.replaceAll("^https?://|/$", ""));
    this.url = (isSecure ? "https://" : "http://") + address;
    HttpClient.Builder client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT_TIMEOUT);
    this.http = (tls.isUsed() ? client.sslContext(tls.load()) : client).build();
  }

  /** Makes later calls as a user. */
  public void authenticate(String user, String password) throws IOException {
    authenticate(user, password, ANSWER_TIMEOUT);
  }

  public void authenticate(String user, String password, Duration timeout) throws IOException {
    UserRequest request = UserRequest.newBuilder().setName(user).setPassword(password).build();
    token = call(AUTHENTICATE, request, TokenResponse.newBuilder(), timeout).getToken();
  }

  /** Posts a request to a path below {@code /v3/}, and fills in the response. */
  <B extends Message.Builder> B call(String path, Message request, B response) throws IOException {
    return call(path, request, response, ANSWER_TIMEOUT);
  }

  public <B extends Message.Builder> B call(
      String path, Message request, B response, Duration timeout) throws IOException {
    HttpResponse<String> answer =
        post(path, request, HttpResponse.BodyHandlers.ofString(), timeout);
    if (answer.statusCode() != 200) {
      throw new IOException(reason(answer.statusCode(), answer.body()));
    }
    return parse(answer.body(), response);
  }

  private static <B extends Message.Builder> B parse(String json, B into) throws IOException {
    try {
      PARSER.merge(json, into);
      return into;
    } catch (InvalidProtocolBufferException e) {
      throw new IOException("its answer is not that of etcd's JSON gateway", e);
    }
  }

  /** Opens a watch; the timeout is for that alone. */
  public Responses watch(WatchCreateRequest create, Duration timeout) throws IOException {
    WatchRequest request = WatchRequest.newBuilder().setCreateRequest(create).build();
    HttpResponse<InputStream> answer =
        post("watch", request, HttpResponse.BodyHandlers.ofInputStream(), timeout);
    if (answer.statusCode() != 200) {
      try (InputStream body = answer.body()) {
        String text = new String(body.readNBytes(REFUSAL_BYTES_MAX), UTF_8);
        throw new IOException(reason(answer.statusCode(), text));
      }
    }
    return new Responses(answer.body());
  }

  /** The answers of a watch, which the gateway sends one to a line. */
  public static final class Responses implements AutoCloseable {
    private final InputStream body;
    private final BufferedReader lines;

    private Responses(InputStream body) {
      this.body = body;
      this.lines = new BufferedReader(new InputStreamReader(body, UTF_8));
    }

    /** Waits for as long as it takes. */
    public WatchResponse next() throws IOException {
      String line = lines.readLine();
      if (line == null || !line.startsWith(RESULT) || !line.endsWith("}")) {
        throw new IOException("the watch has ended");
      }
      return parse(line.substring(RESULT.length(), line.length() - 1), WatchResponse.newBuilder())
          .build();
    }

    @Override
    public void close() {
      try {
        body.close();
      } catch (IOException _) {
        // The connection is gone already.
      }
    }
  }

  private <T> HttpResponse<T> post(
      String path, Message request, HttpResponse.BodyHandler<T> body, Duration timeout)
      throws IOException {
    HttpRequest.Builder post =
        HttpRequest.newBuilder(URI.create(url + "/v3/" + path))
            .POST(HttpRequest.BodyPublishers.ofString(PRINTER.print(request)));
    // etcd 3.4 refuses even a login that comes with an expired token.
    String current = path.equals(AUTHENTICATE) ? null : token;
    var answer =
        http.sendAsync(
            (current == null ? post : post.header("Authorization", current)).build(), body);
    try {
      return answer.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      throw new IOException(reason(e.getCause()), e);
    } catch (TimeoutException e) {
      answer.cancel(true);
      throw new IOException("it has not answered within " + timeout.toSeconds() + " s", e);
    } catch (InterruptedException e) {
      answer.cancel(true);
      Thread.currentThread().interrupt();
      throw new IOException("the call was interrupted", e);
    }
  }

  private static String reason(@Nullable Throwable failure) {
    return switch (failure) {
      case ConnectException _ -> "no connection; check the address, and that etcd runs";
      case SSLException tls -> "TLS has failed: " + tls.getMessage();
      case null, default ->
          "the connection has failed (%s); check whether etcd requires TLS or a client certificate"
              .formatted(failure == null ? "" : failure.getMessage());
    };
  }

  private static String reason(int status, String body) {
    Struct.Builder error = Struct.newBuilder();
    try {
      PARSER.merge(body, error);
      Value message = error.getFieldsMap().get("message");
      if (message != null) {
        return message.getStringValue();
      }
    } catch (InvalidProtocolBufferException _) {
      // It is plain text.
    }
    String text = body.strip();
    return "HTTP status %s: %s"
        .formatted(status, text.substring(0, Math.min(text.length(), QUOTED_CHARACTERS_MAX)));
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}

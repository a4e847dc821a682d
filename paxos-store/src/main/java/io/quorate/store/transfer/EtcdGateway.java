package io.quorate.store.transfer;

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
import io.quorate.trunk.config.Address;
import io.quorate.trunk.tls.PemFiles;
import java.io.IOException;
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

    private boolean isUsed() {
      return trust != null || certificate != null || key != null;
    }

    private SSLContext load() throws SSLException {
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
  private static final int ANSWER_SECONDS_MAX = 120;
  private static final int QUOTED_CHARACTERS_MAX = 200;
  private static final JsonFormat.Parser PARSER = JsonFormat.parser().ignoringUnknownFields();
  private static final JsonFormat.Printer PRINTER =
      JsonFormat.printer().preservingProtoFieldNames();

  private final String url;
  private final HttpClient http;
  private @Nullable String token;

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
    UserRequest request = UserRequest.newBuilder().setName(user).setPassword(password).build();
    token = call("auth/authenticate", request, TokenResponse.newBuilder()).getToken();
  }

  /** Posts a request to a path below {@code /v3/}, and fills in the response. */
  <B extends Message.Builder> B call(String path, Message request, B response) throws IOException {
    HttpRequest.Builder post =
        HttpRequest.newBuilder(URI.create(url + "/v3/" + path))
            .POST(HttpRequest.BodyPublishers.ofString(PRINTER.print(request)));
    HttpResponse<String> answer = send(token == null ? post : post.header("Authorization", token));
    if (answer.statusCode() != 200) {
      throw new IOException(reason(answer));
    }
    try {
      PARSER.merge(answer.body(), response);
      return response;
    } catch (InvalidProtocolBufferException e) {
      throw new IOException("its answer is not that of etcd's JSON gateway", e);
    }
  }

  private HttpResponse<String> send(HttpRequest.Builder request) throws IOException {
    try {
      return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
          .get(ANSWER_SECONDS_MAX, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw new IOException(reason(e.getCause()), e);
    } catch (TimeoutException e) {
      throw new IOException("it has not answered within " + ANSWER_SECONDS_MAX + " s", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("the copy was interrupted", e);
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

  private static String reason(HttpResponse<String> answer) {
    Struct.Builder error = Struct.newBuilder();
    try {
      PARSER.merge(answer.body(), error);
      Value message = error.getFieldsMap().get("message");
      if (message != null) {
        return message.getStringValue();
      }
    } catch (InvalidProtocolBufferException _) {
      // It is plain text.
    }
    String text = answer.body().strip();
    return "HTTP status %d: %s"
        .formatted(
            answer.statusCode(), text.substring(0, Math.min(text.length(), QUOTED_CHARACTERS_MAX)));
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}

package io.quorate.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A client of the JSON API. In requests and answers, single quotes stand for double ones, and text
 * in angle brackets for its base64.
 */
public record Gateway(String endpoint, List<String> headers) {

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final Pattern PLAIN = Pattern.compile("<([^>]*)>");
  private static final Pattern ENCODED = Pattern.compile("('(?:key|value|range_end)':)'([^']*)'");

  public static Gateway of(Store store) {
    return new Gateway(store.endpoint(), List.of());
  }

  public Gateway with(String header, String value) {
    return new Gateway(
        endpoint, Stream.concat(headers.stream(), Stream.of(header, value)).toList());
  }

  /** The status, a space and the body. */
  public String post(String path, String request) {
    HttpResponse<String> response =
        send(posting(path, request), HttpResponse.BodyHandlers.ofString());
    return response.statusCode() + " " + readable(response.body());
  }

  /** As {@link #post}; the path is absolute. */
  public String get(String path) {
    HttpResponse<String> response =
        send(
            HttpRequest.newBuilder(URI.create(endpoint + path)),
            HttpResponse.BodyHandlers.ofString());
    return response.statusCode() + " " + readable(response.body());
  }

  /** The messages of a stream, which are read as they are asked for. */
  public Iterator<String> stream(String path, String requests) {
    return send(posting(path, requests), HttpResponse.BodyHandlers.ofLines())
        .body()
        .map(Gateway::readable)
        .iterator();
  }

  /** The first value of a field that is a string. */
  public static String field(String name, String answer) {
    return Pattern.compile("'" + name + "':'([^']*)'")
        .matcher(answer)
        .results()
        .findFirst()
        .orElseThrow(() -> new AssertionError("no " + name + " in " + answer))
        .group(1);
  }

  private HttpRequest.Builder posting(String path, String request) {
    String json =
        PLAIN
            .matcher(request)
            .replaceAll(text ->
                "'" + Base64.getEncoder().encodeToString(text.group(1).getBytes(UTF_8)) + "'")
            .replace('\'', '"');
    return HttpRequest.newBuilder(URI.create(endpoint + "/v3/" + path))
        .POST(HttpRequest.BodyPublishers.ofString(json));
  }

  private static String readable(String json) {
    return ENCODED
        .matcher(json.replace('"', '\''))
        .replaceAll(field ->
            Matcher.quoteReplacement(
                field.group(1)
                    + "<"
                    + new String(Base64.getDecoder().decode(field.group(2)), UTF_8)
                    + ">"));
  }

  private <T> HttpResponse<T> send(HttpRequest.Builder request, HttpResponse.BodyHandler<T> body) {
    try {
      return HTTP.send(
          (headers.isEmpty() ? request : request.headers(headers.toArray(String[]::new))).build(),
          body);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}

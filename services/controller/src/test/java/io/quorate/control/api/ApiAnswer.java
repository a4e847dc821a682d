package io.quorate.control.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.json.JsonText;
import io.quorate.control.resource.AttributeMap;
import java.util.Map;

/** An answer of the API, with assertions on it. */
public record ApiAnswer(int status, String body) {

  public AttributeMap json() {
    return body.isEmpty() ? new AttributeMap() : parse(body);
  }

  static AttributeMap parse(String json) {
    return AttributeMap.from(JsonText.parse(json) instanceof Map<?, ?> map ? map : Map.of());
  }

  public AttributeMap is(int expected) {
    assertThat(status).as(body).isEqualTo(expected);
    return json();
  }

  /** Returns the message. */
  public String isError(int expected, String type) {
    AttributeMap error = is(expected).object("NeutronError");
    assertThat(error.text("type")).as(body).isEqualTo(type);
    return error.text("message");
  }

  public String isMalformed() {
    return isError(400, "HTTPBadRequest");
  }

  public String isInvalid() {
    return isError(400, "InvalidInput");
  }
}

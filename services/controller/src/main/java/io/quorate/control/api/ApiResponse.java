package io.quorate.control.api;

import io.quorate.base.json.JsonText;
import io.quorate.base.text.Printable;
import io.quorate.control.resource.ApiException;
import io.quorate.control.resource.AttributeMap;
import java.util.List;

/**
 * An answer.
 *
 * @param body may be empty
 * @param allowed with status 405, the methods that the path has
 */
public record ApiResponse(int status, String body, List<String> allowed, String mediaType) {

  static final String JSON = "application/json";

  public ApiResponse(int status, String body, List<String> allowed) {
    this(status, body, allowed, JSON);
  }

  /** An error in Neutron's form. */
  public static ApiResponse of(ApiException refusal) {
    AttributeMap error =
        AttributeMap.of("type", refusal.type())
            .with("message", Printable.line(String.valueOf(refusal.getMessage())))
            .with("detail", "");
    return new ApiResponse(
        refusal.status(), JsonText.write(AttributeMap.of("NeutronError", error)), List.of());
  }
}

package io.quorate.hosts.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "*2\r\n$4\r\nAUTH\r\n$6\r\nzzzzzz\r\n",
        "config set requirepass zzzzzz",
        "ACL SETUSER shop on >zzzzzz",
        "p\0\0\0\13zzzzzz\0",
        "create user a_user_with_a_name_that_is_longer_than_an_excerpt identified by 'zzzzzz'",
        "GET / HTTP/1.1\r\nCookie: zzzzzz"
      })
  void noExcerptShowsAPassword(String request) {
    byte[] bytes = request.getBytes(StandardCharsets.ISO_8859_1);

    for (int around = 0; around < bytes.length; around++) {
      assertThat(Request.excerpt(bytes, around)).doesNotContain("z").endsWith("'...");
    }
  }
}

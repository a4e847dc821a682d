package io.quorate.store.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PasswordsTest {

  /** 100 rounds and the salt 0 to 15, with the result of Python's {@code hashlib.pbkdf2_hmac}. */
  private static final ByteString STORED =
      ByteString.fromHex(
          "00000064000102030405060708090a0b0c0d0e0f"
              + "89c435630a212d04a63585ae183d78c8eeb6d5617482fe3c762413dab4c655e1");

  @ParameterizedTest
  @CsvSource({"4, 3125", "10, 200000", "11, 400000", "31, 2147483647"})
  void eachStepOfTheCostDoublesTheRounds(int cost, int rounds) {
    assertThat(Passwords.rounds(cost)).isEqualTo(rounds);
  }

  @Test
  void aStoredHashIsCheckedAtItsOwnCost() {
    Passwords usual = new Passwords(Passwords.USUAL_COST);
    ByteString cheap = new Passwords(4).hash("secret", new Random(1));

    assertThat(cheap.asReadOnlyByteBuffer().getInt()).isEqualTo(3125);
    assertThat(usual.matches("secret", cheap)).isTrue();
    assertThat(usual.matches("secret", STORED)).isTrue();
    assertThat(usual.matches("Secret", STORED)).isFalse();
  }
}

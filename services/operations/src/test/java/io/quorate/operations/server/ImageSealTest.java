package io.quorate.operations.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ImageSealTest {

  private static final int SEALED_CHUNK = ImageSeal.CHUNK_BYTES + ImageSeal.TAG_BYTES;
  private static final int HEADER = 48;

  private final ImageSeal seal = new ImageSeal(new byte[] {1});
  private final ByteArrayOutputStream opened = new ByteArrayOutputStream();

  private byte[] sealed(byte[] plain) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    seal.seal(new ByteArrayInputStream(plain), out);
    return out.toByteArray();
  }

  private void assertRefused(ImageSeal by, byte[] image) {
    assertThatThrownBy(() -> by.open(new ByteArrayInputStream(image), opened))
        .hasMessageContaining("the image is damaged");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, ImageSeal.CHUNK_BYTES - 1, ImageSeal.CHUNK_BYTES, 40_000})
  void anImageOpensOnlyWithItsKey(int length) throws IOException {
    byte[] plain = new byte[length];
    new Random(length).nextBytes(plain);

    assertRefused(new ImageSeal(new byte[] {2}), sealed(plain));
    seal.open(new ByteArrayInputStream(sealed(plain)), opened);

    assertThat(opened.toByteArray()).isEqualTo(plain);
  }

  @ParameterizedTest
  @ValueSource(
      ints = {0, 20, HEADER, HEADER + 100, HEADER + SEALED_CHUNK, HEADER + 2 * SEALED_CHUNK})
  void aCutOrAChangedBitIsRefused(int at) throws IOException {
    byte[] image = sealed(new byte[2 * ImageSeal.CHUNK_BYTES]);

    assertRefused(seal, Arrays.copyOf(image, at));
    image[at] ^= 1;
    assertRefused(seal, image);

    assertThat(opened.toByteArray()).isEqualTo(new byte[opened.size()]);
  }

  @Test
  void aChunkFitsOnlyItsPlaceInItsImage() throws IOException {
    byte[] first = sealed(new byte[40_000]);
    byte[] second = sealed(new byte[40_000]);

    System.arraycopy(first, HEADER, second, HEADER, SEALED_CHUNK);
    System.arraycopy(first, HEADER, first, HEADER + SEALED_CHUNK, SEALED_CHUNK);

    assertRefused(seal, first);
    assertRefused(seal, second);
  }
}

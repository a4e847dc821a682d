package io.quorate.base.text;

import java.io.IOException;

/** The input is compressed in an unsupported format. */
public final class PackedText extends IOException {
  private static final long serialVersionUID = 1L;

  PackedText(String how) {
    super("is packed (" + how + "); unpack it first");
  }
}

package io.quorate.base.text;

import java.io.IOException;

/** The input is compressed in an unsupported format. */
public final class UnsupportedCompression extends IOException {
  private static final long serialVersionUID = 1L;

  UnsupportedCompression(String format) {
    super("is compressed with " + format + "; decompress it first");
  }
}

package io.quorate.trunk.config;

import io.quorate.base.text.Printable;

/**
 * A mistake in a configuration file. The message is one line: {@code file:line:column: problem}.
 */
public final class ConfigException extends RuntimeException {

  private static final long serialVersionUID = 1;

  ConfigException(String message) {
    super(Printable.line(message));
  }
}
